package dev.seaworthy.sim.client;

import dev.seaworthy.kv.AuthCommand;
import dev.seaworthy.kv.Compact;
import dev.seaworthy.kv.Compare;
import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.kv.UserCommand;
import java.util.HexFormat;
import java.util.Locale;

/** Describes commands of the key-value store for people. Stateless. */
public final class CommandFormatter {
    private CommandFormatter() {}

    /** The command in words, such as {@code grant lease 2 for 1 s} or {@code put k0 c1.3}. */
    public static String of(KvCommand command) {
        return switch (command) {
            case UserCommand users -> users.by().user() + ": " + of(users.command());
            case LeaseCommand lease -> format(lease);
            case AuthCommand auth -> format(auth);
            case Put put ->
                "put " + text(put.key()) + " " + (put.value() == null ? "its value" : text(put.value()))
                        + (put.lease() == 0 ? "" : " with lease " + put.lease())
                        + (put.keepsLease() ? " and its lease" : "");
            case DeleteRange delete ->
                "delete "
                        + (delete.keys().isSingle()
                                ? text(delete.keys().first())
                                : delete.keys().toString());
            case Compact compact -> "compact at " + compact.revision();
            case Transaction transaction -> format(transaction);
        };
    }

    private static String format(LeaseCommand command) {
        return switch (command) {
            case LeaseCommand.Grant grant -> "grant lease " + grant.id() + " for " + grant.ttlSeconds() + " s";
            case LeaseCommand.Revoke revoke -> "revoke lease " + revoke.id();
            case LeaseCommand.Renew renew -> "renew leases " + renew.ids();
            case LeaseCommand.Expire _ -> "expire leases";
            case LeaseCommand.Enable _ -> "enable leases";
        };
    }

    private static String format(AuthCommand command) {
        if (command instanceof AuthCommand.Enable) {
            return "enable permissions";
        } else if (command instanceof AuthCommand.Disable) {
            return "disable permissions";
        } else if (command instanceof AuthCommand.AddUser add) {
            return "add user " + add.name();
        } else if (command instanceof AuthCommand.ChangePassword change) {
            return "change the password of " + change.name();
        } else if (command instanceof AuthCommand.DeleteUser delete) {
            return "delete user " + delete.name();
        } else if (command instanceof AuthCommand.GrantRole grant) {
            return "grant " + grant.user() + " role " + grant.role();
        } else if (command instanceof AuthCommand.RevokeRole revoke) {
            return "revoke role " + revoke.role() + " of " + revoke.user();
        } else if (command instanceof AuthCommand.AddRole add) {
            return "add role " + add.name();
        } else if (command instanceof AuthCommand.DeleteRole delete) {
            return "delete role " + delete.name();
        } else if (command instanceof AuthCommand.GrantPermission grant) {
            return "let role " + grant.role() + " "
                    + grant.permission().access().name().toLowerCase(Locale.ROOT) + " "
                    + grant.permission().keys();
        }
        AuthCommand.RevokePermission revoke = (AuthCommand.RevokePermission) command;
        return "revoke the permission of role " + revoke.role() + " for " + revoke.keys();
    }

    private static String format(Transaction transaction) {
        boolean isCas = transaction.conditions().size() == 1
                && transaction.then().size() == 1
                && transaction.then().get(0) instanceof Put first
                && first.value() != null
                && transaction.otherwise().size() == 1;
        if (!isCas) {
            return "transaction";
        }
        Compare compare = transaction.conditions().get(0);
        Put put = (Put) transaction.then().get(0);
        return "cas " + text(put.key()) + " " + (compare.value() == null ? "absent" : text(compare.value())) + " "
                + text(put.value());
    }

    private static String text(byte[] bytes) {
        StringBuilder text = new StringBuilder();
        for (byte each : bytes) {
            text.append(
                    each >= ' '
                            ? Character.toString(each)
                            : "\\x" + HexFormat.of().toHexDigits(each));
        }
        return text.toString();
    }
}

package dev.seaworthy.cli.client;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.TerminalEscaper;
import dev.seaworthy.etcd.AuthGrpc;
import dev.seaworthy.etcd.AuthRoleAddRequest;
import dev.seaworthy.etcd.AuthRoleDeleteRequest;
import dev.seaworthy.etcd.AuthRoleGetRequest;
import dev.seaworthy.etcd.AuthRoleGrantPermissionRequest;
import dev.seaworthy.etcd.AuthRoleListRequest;
import dev.seaworthy.etcd.AuthRoleRevokePermissionRequest;
import dev.seaworthy.etcd.authpb.Permission;
import dev.seaworthy.kv.KeyRange;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code seaworthy role}: what users may do. */
@Command(
        name = "role",
        description = "Add, change and remove roles, which permit users to read or write keys.",
        footer = ClientOptions.EXIT_CODES)
public final class RoleCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "expected add, delete, grant, revoke, show or list");
    }

    @Command(name = "add", mixinStandardHelpOptions = true, description = "Add a role that permits nothing yet.")
    int add(@Parameters(paramLabel = "ROLE", description = "The role.") String role, @Mixin ClientOptions options) {
        AuthRoleAddRequest request =
                AuthRoleAddRequest.newBuilder().setName(role).build();
        return AuthCommand.change(options, AuthGrpc.getRoleAddMethod(), request);
    }

    @Command(name = "delete", mixinStandardHelpOptions = true, description = "Remove a role, also from its users.")
    int delete(@Parameters(paramLabel = "ROLE", description = "The role.") String role, @Mixin ClientOptions options) {
        AuthRoleDeleteRequest request =
                AuthRoleDeleteRequest.newBuilder().setRole(role).build();
        return AuthCommand.change(options, AuthGrpc.getRoleDeleteMethod(), request);
    }

    @Command(name = "grant", mixinStandardHelpOptions = true, description = "Permit a role to read or write keys.")
    int grant(
            @Parameters(paramLabel = "ROLE", description = "The role.") String role,
            @Parameters(paramLabel = "ACCESS", description = "read, write or readwrite.") String access,
            @Parameters(paramLabel = "KEY", description = "The key.") String key,
            @Mixin KeyOptions keys,
            @Mixin ClientOptions options) {
        KeyRange range = keys.range(key);
        AuthRoleGrantPermissionRequest request = AuthRoleGrantPermissionRequest.newBuilder()
                .setName(role)
                .setPerm(Permission.newBuilder()
                        .setPermType(type(access))
                        .setKey(ByteString.copyFrom(range.first()))
                        .setRangeEnd(ByteString.copyFrom(range.end())))
                .build();
        return AuthCommand.change(options, AuthGrpc.getRoleGrantPermissionMethod(), request);
    }

    private static Permission.Type type(String access) {
        for (Permission.Type type : List.of(Permission.Type.READ, Permission.Type.WRITE, Permission.Type.READWRITE)) {
            if (type.name().equalsIgnoreCase(access)) {
                return type;
            }
        }
        throw new BadInputException("a role can read, write or readwrite keys, not '" + access + "'");
    }

    @Command(
            name = "revoke",
            mixinStandardHelpOptions = true,
            description = "Take back a permission, for just the keys for which it was granted.")
    int revoke(
            @Parameters(paramLabel = "ROLE", description = "The role.") String role,
            @Parameters(paramLabel = "KEY", description = "The key.") String key,
            @Mixin KeyOptions keys,
            @Mixin ClientOptions options) {
        KeyRange range = keys.range(key);
        AuthRoleRevokePermissionRequest request = AuthRoleRevokePermissionRequest.newBuilder()
                .setRole(role)
                .setKey(ByteString.copyFrom(range.first()))
                .setRangeEnd(ByteString.copyFrom(range.end()))
                .build();
        return AuthCommand.change(options, AuthGrpc.getRoleRevokePermissionMethod(), request);
    }

    @Command(name = "show", mixinStandardHelpOptions = true, description = "Print what a role permits.")
    int show(@Parameters(paramLabel = "ROLE", description = "The role.") String role, @Mixin ClientOptions options) {
        AuthRoleGetRequest request =
                AuthRoleGetRequest.newBuilder().setRole(role).build();
        return options.perform(client -> {
            List<Permission> found =
                    client.callIdempotent(AuthGrpc.getRoleGetMethod(), request).getPermList();
            ObjectNode json = Json.object();
            ArrayNode array = json.putArray("permissions");
            for (Permission permission : found) {
                array.addObject()
                        .put("access", access(permission))
                        .put("key", permission.getKey().toStringUtf8())
                        .put("end", permission.getRangeEnd().toStringUtf8());
            }
            TerminalEscaper shown = TerminalEscaper.onOutput();
            options.print(json, found.stream().map(it -> access(it) + " " + shown.line(range(it))));
        });
    }

    private static String access(Permission permission) {
        return permission.getPermType().name().toLowerCase(Locale.ROOT);
    }

    private static String range(Permission permission) {
        ByteString first = permission.getKey();
        return new KeyRange(first.toByteArray(), permission.getRangeEnd().toByteArray()).toString();
    }

    @Command(name = "list", mixinStandardHelpOptions = true, description = "Print the names of all roles.")
    int list(@Mixin ClientOptions options) {
        AuthRoleListRequest request = AuthRoleListRequest.getDefaultInstance();
        return options.perform(client -> options.printNames(
                "roles",
                client.callIdempotent(AuthGrpc.getRoleListMethod(), request).getRolesList()));
    }
}

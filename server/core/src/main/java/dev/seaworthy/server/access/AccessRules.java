package dev.seaworthy.server.access;

import dev.seaworthy.engine.evaluation.Principal;
import dev.seaworthy.kv.AuthState;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.User;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.call.ActiveCall;
import java.util.function.Predicate;

/**
 * The rules that a member checks itself, because they are not about keys. Each method returns the objection, or null if
 * there is none; a user is null if anonymous. Without authentication, everything is permitted.
 */
public final class AccessRules {
    /** The role that users other than root need for the application. */
    private static final String APPLICATION_ROLE = "state-machine";

    private AccessRules() {}

    /** Requires the role root. */
    public static Cause requireRoot(AuthState auth, Identity user) {
        return require(auth, user, other -> false);
    }

    /** Requires the role root, or the one for the application. */
    public static Cause requireApplicationRole(AuthState auth, Identity user) {
        return require(auth, user, other -> other.roles().contains(APPLICATION_ROLE));
    }

    /** Requires the role root, or a user who is {@code permitted}. */
    public static Cause require(AuthState auth, Identity user, Predicate<User> permitted) {
        if (!auth.enabled()) {
            return null;
        }
        KvReply.Reason unknown = auth.rejectionReason(user);
        if (unknown != null) {
            return Cause.of(unknown);
        }
        User known = auth.user(user.user());
        return known.isRoot() || permitted.test(known) ? null : Cause.PERMISSION_DENIED;
    }

    /** Returns true if there is no objection, and otherwise rejects the call. */
    public static boolean permits(ActiveCall<?> call, Cause objection) {
        if (objection != null) {
            call.reject(objection);
        }
        return objection == null;
    }

    /** The user as whom a member acts on its own behalf; null if authentication is disabled. */
    public static Identity root(AuthState auth) {
        return auth.enabled() ? new Identity(User.ROOT, auth.user(User.ROOT).since()) : null;
    }

    /** How a typed service sees a user. */
    public static Principal principalOf(AuthState auth, Identity user) {
        return new Principal(user == null ? "" : user.user(), requireRoot(auth, user) != null);
    }
}

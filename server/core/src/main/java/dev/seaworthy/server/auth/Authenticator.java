package dev.seaworthy.server.auth;

import dev.seaworthy.kv.AuthState;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.User;
import dev.seaworthy.server.api.Call;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.call.ActiveCall;
import dev.seaworthy.server.read.ReplicaRead;
import dev.seaworthy.server.state.ServerContext;
import java.util.function.Consumer;

/** Finds out which user sends a call: the one whom its token names, else the common name of its certificate. */
public record Authenticator(ServerContext server, TokenLeases tokens) {

    /** Passes the caller to {@code next}, possibly at once, unless the call ends before. */
    public void authenticate(ActiveCall<?> call, Consumer<Credentials.Verified> next) {
        Credentials.Verified caller = verify(call.call());
        boolean tokenIgnored = call.call().credentials() instanceof Credentials.Token && caller.token() == null;
        if (!tokenIgnored || !server.hasLeader()) {
            next.accept(caller);
            return;
        }
        // The token may be from a member that has applied more than this one. If the read fails, this state decides.
        server.replica().read(ReplicaRead.BARRIER, outcome -> {
            if (!call.isEnded()) {
                next.accept(verify(call.call()));
            }
        });
    }

    private Credentials.Verified verify(Call<?> call) {
        AuthState auth = server.view().auth();
        if (call.credentials() instanceof Credentials.Verified ofStream) {
            return ofStream;
        }
        if (auth.enabled() && call.credentials() instanceof Credentials.Token token) {
            Identity user = tokens.verify(token);
            return new Credentials.Verified(user, user == null ? null : token, user == null);
        }
        if (auth.enabled() && call.credentials() instanceof Credentials.Certificate certificate) {
            User user = auth.user(certificate.commonName());
            Identity identity = new Identity(certificate.commonName(), user == null ? 0 : user.since());
            return new Credentials.Verified(identity, null, false);
        }
        return Credentials.Verified.ANONYMOUS;
    }
}

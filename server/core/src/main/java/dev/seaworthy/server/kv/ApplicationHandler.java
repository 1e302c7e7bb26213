package dev.seaworthy.server.kv;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.evaluation.Principal;
import dev.seaworthy.engine.session.SessionCommand;
import dev.seaworthy.engine.session.SessionReply;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.server.access.AccessRules;
import dev.seaworthy.server.api.ApplicationRequest;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.call.ActiveCall;
import dev.seaworthy.server.leader.LeaderTask;
import dev.seaworthy.server.read.ReplicaRead;
import dev.seaworthy.server.state.ServerContext;
import dev.seaworthy.server.write.Write;
import dev.seaworthy.server.write.Writer;
import java.util.EnumSet;

/** Serves the {@link ApplicationRequest}s. */
public record ApplicationHandler(ServerContext server, Writer writer) {

    /** Executes a command of a session. */
    public void submit(ApplicationRequest.Submit request, ActiveCall<ApplicationRequest.Submitted> call) {
        if (!admits(call)) {
            return;
        }
        if (!(request.command() instanceof SessionCommand.Open)
                && request.clusterId() != server.options().clusterId()) {
            // A restored cluster may have another session with the same number.
            call.end(server.done(new ApplicationRequest.Submitted(null, 0)));
            return;
        }
        if (isSupported(request)) {
            write(request, call);
        } else {
            ReplicaRead.barrier(
                    server,
                    call,
                    () -> awaitUpgrade(
                            request,
                            call,
                            server.timers().now() + server.limits().calls().capabilityWaitNanos()));
        }
    }

    /** The cluster's version never decreases, so a lagging member errs only when it says no. */
    private boolean isSupported(ApplicationRequest.Submit request) {
        return request.version() <= server.store().application().view().version();
    }

    /** Called after a barrier. A new cluster begins at version 1, and its leader needs a moment to raise that. */
    private void awaitUpgrade(
            ApplicationRequest.Submit request, ActiveCall<ApplicationRequest.Submitted> call, long untilNanos) {
        if (isSupported(request)) {
            write(request, call);
            return;
        }
        boolean mayUpgrade = request.version() <= server.store().application().supportedVersion()
                && server.timers().now() < untilNanos;
        Runnable again = () -> {
            if (!call.isEnded()) {
                ReplicaRead.barrier(server, call, () -> awaitUpgrade(request, call, untilNanos));
            }
        };
        if (!mayUpgrade || !server.retryLater(call.scope(), again)) {
            call.reject(Cause.VERSION_NOT_SUPPORTED);
        }
    }

    private void write(ApplicationRequest.Submit request, ActiveCall<ApplicationRequest.Submitted> call) {
        byte[] command = CompositeStateMachine.forApplication(new ApplicationCommand.Submit(
                        request.version(), request.command().encode())
                .encode());
        LeaderTask task = new LeaderTask.Command(command, callerOf(call), EnumSet.of(LeaderTask.Trait.APPLICATION));
        Write.Decoder<ApplicationRequest.Submitted> decode = (result, leaderId) ->
                result.map(bytes -> new ApplicationRequest.Submitted(SessionReply.decode(bytes), leaderId));
        writer.write(call.scope(), new Write<>(task, decode, false), outcome -> {
            SessionReply reply = outcome instanceof Outcome.Done<ApplicationRequest.Submitted> done
                    ? done.value().reply()
                    : null;
            call.endWrite(outcome, reply == null ? 0 : reply.result().length);
        });
    }

    /** A typed service also gets the name of a certificate while authentication is disabled. Null if there is none. */
    private Identity callerOf(ActiveCall<?> call) {
        return call.user() == null
                        && call.call().credentials() instanceof Credentials.Certificate certificate
                        && server.store().application().evaluator() != null
                ? new Identity(certificate.commonName(), 0)
                : call.user();
    }

    /** Queries the application. */
    public void query(ApplicationRequest.Query request, ActiveCall<byte[]> call) {
        if (!admits(call)) {
            return;
        }
        if (request.minIndex() > server.replica().appliedIndex()) {
            ReplicaRead.awaitIndex(server, call, request.minIndex(), () -> query(request, call));
            return;
        }
        Principal sender = AccessRules.principalOf(server.view().auth(), callerOf(call));
        byte[] query = CompositeStateMachine.forApplication(
                server.store().application().authenticate(sender, request.query()));
        ReplicaRead.query(server, call.scope(), query, request.serializable(), outcome -> {
            if (!(outcome instanceof Outcome.Done<byte[]> done)) {
                call.end(outcome);
            } else if (admits(call)) {
                // Checked again, because the state that has answered may be newer than the one that has admitted.
                call.endRead(done, done.value().length);
            }
        });
    }

    /** Rejects the call unless its user may use the application, and there is one. */
    boolean admits(ActiveCall<?> call) {
        return AccessRules.permits(
                        call, AccessRules.requireApplicationRole(server.view().auth(), call.user()))
                && AccessRules.permits(call, server.store().hasApplication() ? null : Cause.NO_STATE_MACHINE);
    }
}

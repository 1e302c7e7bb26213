package dev.seaworthy.server.kv;

import dev.seaworthy.kv.Compact;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.server.access.AccessRules;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.call.ActiveCall;
import dev.seaworthy.server.read.QueryExecutor;
import dev.seaworthy.server.read.ReplicaRead;
import dev.seaworthy.server.state.ServerContext;
import dev.seaworthy.server.write.Write;
import dev.seaworthy.server.write.Writer;

/** Serves the {@link KvRequest}s that write. */
public record KvHandler(ServerContext server, Writer writer, QueryExecutor queries) {

    /** Executes a put, a delete or a transaction, when there is budget for its response. */
    public void write(KvRequest.Write request, ActiveCall<KvReply> call) {
        ReplicaRead.awaitPairs(server, call, () -> admit(request, call));
    }

    private void admit(KvRequest.Write request, ActiveCall<KvReply> call) {

        queries.reserveFor(
                request.operation(),
                call,
                () -> writer.write(call.scope(), Write.of(request, call.user()), outcome -> {
                    long bytes = outcome instanceof Outcome.Done<KvReply> done
                            ? done.value().footprint()
                            : 0;
                    call.endWrite(outcome, bytes);
                }));
    }

    /** Compacts the history. */
    public void compact(KvRequest.CompactAt request, ActiveCall<Void> call) {
        if (request.revision() > 0) {
            writer.write(call, Write.of(new Compact(request.revision()), call.user(), reply -> null));
        } else if (request.revision() < 0) {
            call.reject(Cause.COMPACTED);
        } else {
            ReplicaRead.barrier(server, call, () -> {
                if (AccessRules.permits(
                        call, AccessRules.requireRoot(server.view().auth(), call.user()))) {
                    call.end(
                            server.view().compacted() > 0
                                    ? new Outcome.Rejected<>(Cause.COMPACTED)
                                    : server.done(null));
                }
            });
        }
    }
}

package dev.seaworthy.engine.group;

import dev.seaworthy.engine.catalog.CatalogBatch;
import dev.seaworthy.engine.catalog.CatalogCommand;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupOutcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Gets this host's commands into the catalog's log, whichever host leads that. One batch is in flight at a time, and is
 * repeated until this host's copy of the catalog shows its outcomes.
 */
final class CatalogClient {
    private static final int WAITING_MAX = 100_000;

    /** Requests fail after this many maximum election timeouts without progress. */
    private static final int TIMEOUTS = 10;

    private record Request(CatalogCommand command, Consumer<GroupOutcome> listener) {}

    private final HostContext host;
    private final GroupCatalog catalog;
    private final ArrayDeque<Request> waiting = new ArrayDeque<>();

    /** The creations that the {@link CreationThrottle} holds back, and later commands for their groups. */
    private final ArrayDeque<Request> deferred = new ArrayDeque<>();

    /** How many of those each group has. */
    private final TreeMap<Long, Integer> deferredGroups = new TreeMap<>();

    private List<Request> sent = List.of();

    /** Null if none is in flight. */
    private CatalogBatch batch;

    private long sequence;
    private long progressNanos;
    private long repeatNanos;
    private long sentToId;

    CatalogClient(HostContext host, GroupCatalog catalog) {
        this.host = host;
        this.catalog = catalog;
    }

    void submit(CatalogCommand command, Consumer<GroupOutcome> listener) {
        if (waiting.size() + deferred.size() >= WAITING_MAX) {
            listener.accept(new GroupOutcome.Refused(command.groupId(), GroupOutcome.Cause.OVERLOADED));
            return;
        }
        if (waiting.isEmpty() && batch == null) {
            progressNanos = host.now;
        }
        // Repairs of other groups do not wait behind throttled creations.
        boolean isCreation = command instanceof CatalogCommand.Create;
        if (deferredGroups.containsKey(command.groupId()) || isCreation && (!deferred.isEmpty() || !admitsCreation())) {
            deferred.add(new Request(command, listener));
            deferredGroups.merge(command.groupId(), 1, Integer::sum);
        } else {
            waiting.add(new Request(command, listener));
        }
    }

    private boolean admitsCreation() {
        return waiting.size() < CatalogBatch.COMMANDS_MAX && host.creations.admitsMore();
    }

    private void admitDeferred() {
        while (!deferred.isEmpty() && admitsCreation()) {
            waiting.add(deferred.remove());
            deferredGroups.computeIfPresent(
                    waiting.getLast().command().groupId(), (id, count) -> count == 1 ? null : count - 1);
        }
    }

    /** Proposes a batch if this host leads the catalog. Its sender learns of the outcome from its own copy. */
    void propose(byte[] encoded) {
        Group group = host.groups.get(GroupCatalog.GROUP_ID);
        if (group.leads()) {
            group.input().propose(encoded, outcome -> {});
        }
    }

    void run() {
        if (batch == null && waiting.isEmpty()) {
            progressNanos = host.now;
            if (deferred.isEmpty()) {
                return;
            }
        }
        List<GroupOutcome> outcomes = batch == null ? null : catalog.outcomes(batch);
        if (outcomes != null) {
            progressNanos = host.now;
            List<Request> ended = takeSent();
            for (int i = 0; i < ended.size(); i++) {
                ended.get(i).listener().accept(outcomes.get(i));
            }
        } else if (host.now - progressNanos >= TIMEOUTS * host.options.limits().electionTimeoutMaxNanos()) {
            host.probe(HostProbe.CATALOG_REQUEST_TIMED_OUT);
            failAll(GroupOutcome.Cause.NO_LEADER);
        }
        long leaderId = host.groups.get(GroupCatalog.GROUP_ID).leaderId();
        if (batch == null) {
            admitDeferred();
        }
        if (leaderId != 0 && batch == null && !waiting.isEmpty()) {
            beginBatch();
        }
        if (leaderId != 0 && batch != null && (leaderId != sentToId || host.now >= repeatNanos)) {
            sendTo(leaderId);
        }
    }

    private void beginBatch() {
        sent = new ArrayList<>();
        while (!waiting.isEmpty() && sent.size() < CatalogBatch.COMMANDS_MAX) {
            sent.add(waiting.remove());
        }
        List<CatalogCommand> commands = sent.stream().map(Request::command).toList();
        host.peers.onOwnBootSeen(catalog.lastBootOf(host.self));
        batch = new CatalogBatch(host.self, host.peers.boot(), ++sequence, commands);
        repeatNanos = host.now;
    }

    private void sendTo(long leaderId) {
        sentToId = leaderId;
        repeatNanos = host.now + host.options.limits().electionTimeoutMinNanos();
        if (leaderId == host.self.nodeId()) {
            propose(batch.encode());
        } else {
            host.peers.send(leaderId, new Bundle.CatalogRequest(batch.encode()));
        }
    }

    private List<Request> takeSent() {
        List<Request> taken = sent;
        sent = List.of();
        batch = null;
        return taken;
    }

    /** Ends the requests in flight as unknown, and refuses the others. */
    void failAll(GroupOutcome.Cause cause) {
        List<Request> unknown = takeSent();
        waiting.addAll(deferred);
        deferred.clear();
        deferredGroups.clear();
        List<Request> refused = List.copyOf(waiting);
        waiting.clear();
        unknown.forEach(request -> request.listener().accept(new GroupOutcome.Unknown()));
        refused.forEach(request -> request.listener()
                .accept(new GroupOutcome.Refused(request.command().groupId(), cause)));
    }
}

package dev.seaworthy.sim.server.client;

import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvLimits;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.server.api.ApplicationRequest;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.MemberRequest;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.sim.client.Specification;
import dev.seaworthy.sim.server.SimServer;
import dev.seaworthy.sim.server.oracle.CallFormatter;
import dev.seaworthy.sim.server.oracle.EventOracle;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Bursts of equal calls, large commands, and calls that must be rejected. Stateless. */
final class StressWorkload {
    private static final int BURST_CALLS = 6;
    private static final int MANY_KEYS = 16;

    /** No run has so many members or events. */
    private static final long UNUSED_NUMBER = 1L << 40;

    private StressWorkload() {}

    static void perform(Operation operation, ClientLibrary library) {
        switch (operation.draws.below(7)) {
            case 0, 1 -> keepValue(operation, library);
            case 2 -> burst(operation, library, new MaintenanceRequest.Capture());
            case 3 ->
                burst(
                        operation,
                        library,
                        events(Math.max(
                                1, operation.world.oracles().events().history().next() - operation.draws.below(20))));
            case 4 -> deleteManyKeys(operation, library);
            default -> expectFailure(operation, library, invalidRequest(operation));
        }
    }

    /** Small commands that together may exceed the quota. */
    private static void keepValue(Operation operation, ClientLibrary library) {
        Put put = new Put(KeyWorkload.keys(operation).key(), null, false, 0, false);
        operation.begin(() -> BURST_CALLS + " puts that keep a value");
        for (int i = 0; i < BURST_CALLS; i++) {
            KeyWorkload.write(operation, library, put, operation::end);
        }
    }

    /** A command of several steps, during which leases may become due. */
    private static void deleteManyKeys(Operation operation, ClientLibrary library) {
        List<KvOperation> puts = new ArrayList<>();
        for (int i = 0; i < MANY_KEYS; i++) {
            puts.add(new Put(new byte[] {'m', (byte) ('a' + i)}, new byte[0], false, 0, false));
        }
        DeleteRange delete = new DeleteRange(KeyRange.prefix(new byte[] {'m'}), false);
        operation.begin(() -> "put and delete " + MANY_KEYS + " keys");
        KeyWorkload.write(
                operation,
                library,
                new Transaction(List.of(), puts, List.of()),
                outcome -> beforeExpiry(
                        operation, library, () -> KeyWorkload.write(operation, library, delete, operation::end)));
    }

    /**
     * Grants a lease, and runs an action shortly before it is due. Runs it at once if no lease can be due before the
     * heal.
     */
    private static void beforeExpiry(Operation operation, ClientLibrary library, Runnable action) {
        long ttlSeconds = operation.world.spec().limits().leases().ttlSecondsMin();
        long ttlNanos = Duration.ofSeconds(ttlSeconds).toNanos();
        if (!operation.world.scenario().workload().hasLeases()
                || operation.world.now() + ttlNanos > operation.world.scenario().healNanos()) {
            action.run();
            return;
        }
        library.call(operation, new LeaseRequest.Grant(0, ttlSeconds), outcome -> {});
        long earlyNanos =
                operation.draws.between(0, operation.world.spec().stress().stepNanos());
        operation.after(Math.max(0, ttlNanos - earlyNanos), action);
    }

    static void burst(Operation operation, ClientLibrary library, Request<?> request) {
        operation.begin(() -> BURST_CALLS + " times " + CallFormatter.of(request));
        for (int i = 0; i < BURST_CALLS; i++) {
            library.call(operation, request, operation::end);
        }
    }

    private static Request<?> invalidRequest(Operation operation) {
        long diskId = operation.world.member(1).diskId();
        return switch (operation.draws.below(6)) {
            case 0 -> new MemberRequest.Join(SimServer.url(1, 2380), diskId, List.of(UNUSED_NUMBER));
            case 1 -> new MemberRequest.Join("no URL", diskId, List.of());
            case 2 -> new KvRequest.CompactAt(-1);
            case 3 -> new LeaseRequest.Renew(Collections.nCopies(KvLimits.RENEWALS_MAX + 1, 1L));
            case 4 -> new MaintenanceRequest.MoveLeader(0);
            default -> events(UNUSED_NUMBER);
        };
    }

    private static Request<?> events(long from) {
        return new ApplicationRequest.AwaitEvents(EventOracle.topic(0), from, 0);
    }

    private static void expectFailure(Operation operation, ClientLibrary library, Request<?> request) {
        operation.begin(() -> CallFormatter.of(request));
        library.call(operation, request, outcome -> {
            if (outcome.cause() == null) {
                operation.world.report(
                        Specification.AS_SPECIFIED,
                        "INVALID_CALL_ACCEPTED",
                        "the invalid call (" + CallFormatter.of(request) + ") has succeeded");
            }
            operation.end(outcome);
        });
    }
}

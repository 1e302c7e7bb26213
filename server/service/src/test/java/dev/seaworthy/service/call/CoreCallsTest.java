package dev.seaworthy.service.call;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.node.RaftNode;
import dev.seaworthy.node.ServiceChannel;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.server.ServerCore;
import dev.seaworthy.server.api.Call;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.OpenStream;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.server.port.ServerLimits;
import dev.seaworthy.server.port.ServerObserver;
import dev.seaworthy.server.port.ServerOptions;
import dev.seaworthy.server.port.ServerPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The hand-off to a core whose thread is busy, on a node of its own. */
@Timeout(30)
class CoreCallsTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long HAND_OFF_BYTES = 1_024;
    private static final Request<Void> ADMIT = new MaintenanceRequest.Admit();

    private final CompletableFuture<Void> unblocked = new CompletableFuture<>();
    private ServiceChannel channel;
    private CoreCalls calls;
    private RaftNode node;

    @BeforeEach
    void start(@TempDir Path data) throws IOException {
        ServerLimits limits = new ServerLimits(
                new ServerLimits.Calls(20 * SECOND, SECOND / 20, 8, 1_000, SECOND, SECOND),
                new ServerLimits.Responses(1_000, 1_000, 100, 10, 1, 1, 1),
                new ServerLimits.Forwarding(SECOND, 1_000, 1_000),
                new ServerLimits.Leases(2, 60, SECOND, SECOND, 1, 1),
                new ServerLimits.Users(SECOND, 1, 1),
                1 << 20);
        ServerCore core = new ServerCore(
                new ServerOptions(
                        1, 1, limits, new TreeMap<>(), new TreeMap<>(), ServerOptions.Advertised.DEFAULT, false, null),
                new CompositeStateMachine(records -> {}),
                new ServerPorts(null, null, url -> url, new ServerObserver() {}, () -> 0, null),
                Optional.empty());
        channel = new ServiceChannel(core);
        calls = new CoreCalls(core, channel, HAND_OFF_BYTES, () -> Runnable::run);
        Member self = new Member(1, 1);
        RaftNode.format(data, 1, self, Configuration.ofVoters(List.of(self)));
        node = RaftNode.builder()
                .identity(1, self)
                .directory(data)
                .stateMachine(core.stateMachine())
                .service(channel)
                .listen(HostPort.anyLoopback())
                .start();
    }

    @AfterEach
    void stop() {
        unblocked.complete(null);
        node.stopNow();
    }

    private <R> CompletableFuture<Outcome<R>> submit(Request<R> request, long timeoutNanos) {
        CompletableFuture<Outcome<R>> ended = new CompletableFuture<>();
        calls.submit(
                Call.of(request, Credentials.NONE, 1).withTimeout(timeoutNanos),
                (outcome, held) -> ended.complete(outcome));
        return ended;
    }

    @Test
    void emptyCallsFillTheHandOffAndAStreamIsRejectedAsATimeout() {
        channel.post(unblocked::join);
        List<CompletableFuture<Outcome<Void>>> waiting =
                List.of(submit(ADMIT, Call.NO_TIMEOUT), submit(ADMIT, Call.NO_TIMEOUT));

        assertEquals(
                new Outcome.Rejected<>(Cause.TOO_MANY_REQUESTS),
                submit(ADMIT, Call.NO_TIMEOUT).getNow(null));
        assertEquals(
                new Outcome.Rejected<>(Cause.TIMED_OUT),
                submit(OpenStream.WATCH, Call.NO_TIMEOUT).getNow(null));
        unblocked.complete(null);
        waiting.forEach(call -> assertNull(call.join().cause()));
    }

    @Test
    void blockedLoopEndsOnlyTheStreamsThatRequireALeaderAndEachOnce() {
        channel.post(unblocked::join);
        List<Cause> causes = new CopyOnWriteArrayList<>();
        Call<Void> strict = new Call<>(OpenStream.WATCH, Credentials.NONE, 1, 0, Call.NO_TIMEOUT, true);
        calls.submit(strict, (outcome, held) -> causes.add(outcome.cause()));
        CompletableFuture<Outcome<Void>> patient = submit(OpenStream.WATCH, Call.NO_TIMEOUT);
        LoopWatchdog watchdog = new LoopWatchdog(calls::execute, calls::setBlocked);
        for (int i = 0; i < LoopWatchdog.TICKS_MAX; i++) {
            watchdog.tick();
        }
        assertEquals(List.of(), causes);

        watchdog.tick();
        calls.submit(strict, (outcome, held) -> causes.add(outcome.cause()));
        assertFalse(patient.isDone());

        unblocked.complete(null);
        node.stopNow();
        assertEquals(Cause.STOPPED, patient.join().cause());
        assertEquals(List.of(Cause.NO_LEADER, Cause.NO_LEADER), causes);
    }

    @Test
    void callWhoseTimeEndsInTheHandOffIsNotExecuted() {
        assertEquals(new Outcome.Rejected<>(Cause.TIMED_OUT), submit(ADMIT, 0).join());
    }

    @Test
    void callsBeforeAndAfterTheStopGetAnOutcome() {
        CompletableFuture<Outcome<Void>> stream = submit(OpenStream.WATCH, Call.NO_TIMEOUT);
        node.stopNow();

        assertEquals(Cause.STOPPED, stream.join().cause());
        assertEquals(
                new Outcome.Rejected<>(Cause.STOPPED),
                submit(ADMIT, Call.NO_TIMEOUT).join());
    }

    @Test
    void retainedBackupCountsUntilItIsReleased() {
        GrpcCall call = new GrpcCall(calls, new GrpcCall.Origin(1, Credentials.NONE, false, false), null, null);
        CompletableFuture<Outcome<MaintenanceRequest.Captured>> captured = new CompletableFuture<>();
        call.submit(new MaintenanceRequest.Capture(), 0, (outcome, held) -> captured.complete(outcome));
        assertNull(captured.join().cause());
        assertTrue(call.retain());

        call.close();
        assertEquals(
                Cause.TOO_MANY_REQUESTS,
                submit(new MaintenanceRequest.Capture(), Call.NO_TIMEOUT).join().cause());
        call.release();

        assertNull(
                submit(new MaintenanceRequest.Capture(), Call.NO_TIMEOUT).join().cause());
        assertFalse(call.retain());
    }
}

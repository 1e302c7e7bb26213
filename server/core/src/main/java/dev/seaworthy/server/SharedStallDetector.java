package dev.seaworthy.server;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.host.ExtensionHost;
import dev.seaworthy.engine.host.ExtensionMessage;
import dev.seaworthy.engine.host.ReplicaExtension;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.TreeMap;

/**
 * Finds out whether this member's stall is <em>shared</em>: the state machines of the leader and of a quorum are
 * stalled as well, as in one long command. Its clients would then gain nothing by moving to another member.
 *
 * <p>A stalled leader probes all members several times in each grace period. Those that are stalled answer, and the
 * next probe has the result. Any message may be lost, and earlier releases do not answer. Not thread safe.
 */
final class SharedStallDetector implements ReplicaExtension {
    private static final int PROBES_PER_GRACE_PERIOD = 8;

    private final long graceNanos;

    /** When the members have answered that did so in the last half of a grace period. */
    private final TreeMap<Member, Long> answeredNanos = new TreeMap<>();

    private ExtensionHost host;
    private long nextProbeNanos = Long.MIN_VALUE;
    private long sharedNanos = Long.MIN_VALUE;

    SharedStallDetector(long graceNanos) {
        this.graceNanos = graceNanos;
    }

    @Override
    public void start(ExtensionHost started) {
        host = started;
    }

    /** When the stall was last known to be shared; {@link Long#MIN_VALUE} if none ever was. */
    long sharedNanos() {
        return sharedNanos;
    }

    /** A member that waits for entries or a snapshot has a fault of its own. */
    private boolean isMachineStalled() {
        return host.replica().isStalled()
                && !host.isLoading()
                && host.replica().appliedIndex() < host.core().commitIndex();
    }

    @Override
    public void onMessage(Member from, ExtensionMessage type, DataInputStream body) throws IOException {
        if (type == ExtensionMessage.STALL_PROBE && isMachineStalled()) {
            sharedNanos = body.readBoolean() ? host.now() : sharedNanos;
            host.send(from, ExtensionMessage.STALL_PROBE_REPLY, out -> {});
        } else if (type == ExtensionMessage.STALL_PROBE_REPLY) {
            answeredNanos.put(from, host.now());
        }
    }

    @Override
    public void afterRun() {
        long now = host.now();
        if (now < nextDeadlineNanos()) {
            return;
        }
        nextProbeNanos = now + 1 + graceNanos / PROBES_PER_GRACE_PERIOD;
        answeredNanos.values().removeIf(nanos -> now - nanos > graceNanos / 2);
        RaftCore core = host.core();
        boolean isShared = core.configuration().isQuorum(it -> it.equals(core.self()) || answeredNanos.containsKey(it));
        sharedNanos = isShared ? now : sharedNanos;
        for (Member member : core.configuration().members()) {
            if (!member.equals(core.self()) && host.core().hasHeardFrom(member)) {
                host.send(member, ExtensionMessage.STALL_PROBE, out -> out.writeBoolean(isShared));
            }
        }
    }

    @Override
    public long nextDeadlineNanos() {
        return host.core().role() == RoleName.LEADER && isMachineStalled()
                ? Math.max(host.now(), nextProbeNanos)
                : Long.MAX_VALUE;
    }
}

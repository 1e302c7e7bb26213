package dev.seaworthy.engine.host;

import dev.seaworthy.engine.condition.Divergence;
import dev.seaworthy.engine.core.Admission;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.LeadershipEvents;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.SnapshotEvents;
import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.wire.FrameException;
import dev.seaworthy.engine.wire.ServiceFrame;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/** What a replica offers to its {@link ReplicaExtension}s. Not thread safe, and not part of the supported API. */
@ApiStatus.Internal
public final class ExtensionHost {

    private final Replica replica;
    private final Ports ports;
    private final Limits limits;
    private final EffectRunner.Parts parts;

    /** See {@link #discardLogThrough}. */
    long obsoleteIndex;

    ExtensionHost(Replica replica, Ports ports, Limits limits, EffectRunner.Parts parts) {
        this.replica = replica;
        this.ports = ports;
        this.limits = limits;
        this.parts = parts;
    }

    /** The replica, to inspect it and to queue inputs. */
    public Replica replica() {
        return replica;
    }

    /** The consensus core, for inspection only. */
    public RaftCore core() {
        return replica.core();
    }

    public Limits limits() {
        return limits;
    }

    /** The time of the current or last run, in nanoseconds on the replica's clock. */
    public long now() {
        return replica.nowNanos();
    }

    /** Whether this replica leads, and has applied all entries of earlier terms. */
    public boolean isReadyLeader() {
        return core().role() == RoleName.LEADER && parts.applier().appliedTerm() == core().term() && !isLoading();
    }

    /** The cluster time that this replica, if it leads, would give an entry now. */
    public long clusterNanos() {
        return replica.clusterNanos();
    }

    /** The cluster time of the log's last entry, from which the next leader would continue. */
    public long lastEntryNanos() {
        return parts.log().lastTimeNanos();
    }

    /** Whether the state machine must not be used, because it has yet to load a snapshot or a checkpoint. */
    public boolean isLoading() {
        return parts.applier().isLoading();
    }

    /** Whether the state machine can be used, and reflects the entries up to this index. */
    boolean hasApplied(long index) {
        return !isLoading() && replica.appliedIndex() >= index;
    }

    /** See {@link ExternalState#onReadFailure}. */
    public boolean onReadFailure(Throwable cause) {
        return parts.applier().external().onReadFailure(cause);
    }

    /**
     * Sends a learner no more entries, but a snapshot, which it installs whatever its log has. Only a task of
     * {@link #execute} may call this.
     *
     * @return the entry that the snapshot will have, for which the caller must {@linkplain Replica#takeSnapshot ask}
     *     once it is applied; 0 if that is not possible now
     */
    public long resendState(Member learner) {
        return new SnapshotEvents(core()).onSnapshotNeeded(now(), learner);
    }

    Ports ports() {
        return ports;
    }

    /** Reports the proposals of an ended leadership as unknown, because their results will not be computed here. */
    public void abandonProposals() {
        parts.waiting().onLeadershipLost();
    }

    /**
     * Appends an entry for a proposal that was {@linkplain ProposalInterceptor intercepted}. Only a task of
     * {@link #execute} may call this.
     *
     * @param listener is called only if the entry is accepted
     */
    public Admission append(byte[] proposed, byte[] payload, ProposalOutcome.Listener listener) {
        return replica.inputs().append(proposed, payload, listener);
    }

    /** Ends such a proposal, of so many bytes, as not executed. */
    public void refuse(ProposalOutcome.Listener listener, Reason reason, int bytes) {
        replica.inputs().refuse(listener, reason, bytes);
    }

    /** Takes a snapshot, after which the log no longer has the entries up to this applied one, for any member. */
    public void discardLogThrough(long index) {
        if (index > obsoleteIndex) {
            obsoleteIndex = index;
            if (core().status().snapshotIndex() < index) {
                replica.takeSnapshot(saved -> {});
            }
        }
    }

    /** Passes an event to the core's leadership policy in the next run. */
    void notifyPolicy(Consumer<LeadershipEvents> event) {
        execute(() -> event.accept(replica.leadership()));
    }

    /** Queues a task for the next run. It is dropped if the replica has halted. */
    public void execute(Runnable task) {
        replica.execute(task);
    }

    /** Reports a rare situation to the observer. */
    public void probe(Enum<?> probe) {
        ports.observer().onProbe(probe);
    }

    /** See {@link Transport#admitsChunk}. */
    public boolean admitsChunk(Member to, int bytes) {
        return ports.transport().admitsChunk(to, bytes);
    }

    /** A random number that tells this replica from the earlier ones of its member. */
    public long processId() {
        return replica.seed();
    }

    /** Whether the state of this replica is known to differ from that of another, and it does not halt for that. */
    public boolean isStateDisputed() {
        for (Divergence it : replica.conditions().divergences()) {
            if (it.isOfState() && it.member().equals(core().self())) {
                return it.verdict() != Divergence.Verdict.HALTED;
            }
        }
        return false;
    }

    /** Sets the divergences in the replica's {@linkplain Replica#condition condition}. */
    public void reportDivergences(List<Divergence> divergences) {
        replica.conditions().setDivergences(divergences);
    }

    /** Saves in the next run whether the replica has {@linkplain HardState#diverged diverged}. */
    public void saveDiverged(boolean diverged) {
        execute(() -> core().onDivergence(now(), diverged));
    }

    /** Halts the replica in its next run. */
    public void halt(HaltCode code, String evidence) {
        execute(() -> core().onFailure(now(), code, evidence));
    }

    /** Sends a message, which may be lost. */
    public void send(Member to, ExtensionMessage type, Encodable body) {
        byte[] bytes = Encodable.toBytes(out -> {
            type.writeTo(out);
            body.writeTo(out);
        });
        ServiceFrame frame = new ServiceFrame(core().self(), to, core().term(), ByteBuffer.wrap(bytes), true);
        ports.transport().send(to, frame.encode(replica.capabilities()));
    }

    /** Passes a frame to the extensions. Returns false if it is damaged. */
    boolean deliver(ByteBuffer bytes, List<ReplicaExtension> extensions) {
        try {
            ServiceFrame frame = ServiceFrame.decode(bytes);
            ExtensionMessage type = ExtensionMessage.read(frame.body());
            if (type == null) {
                return false;
            }
            byte[] body = new byte[frame.body().remaining()];
            frame.body().get(body);
            if (frame.to().equals(core().self())
                    && (frame.term() == core().term() || !type.needsSameTerm())
                    && !core().isHalted()) {
                for (ReplicaExtension extension : extensions) {
                    extension.onMessage(frame.from(), type, new DataInputStream(new ByteArrayInputStream(body)));
                }
            }
            return true;
        } catch (FrameException | IOException | IllegalArgumentException malformed) {
            return false;
        }
    }
}

package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.Admission;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.SnapshotEvents;
import dev.seaworthy.engine.wire.Frame;
import dev.seaworthy.engine.wire.FrameCodec;
import dev.seaworthy.engine.wire.FrameException;
import dev.seaworthy.engine.wire.ServiceFrame;
import java.util.function.Consumer;

/** Passes the inputs of a replica to its core. Not thread safe. */
final class InputHandler {
    private final Replica replica;
    private final RaftCore core;
    private final Ports ports;
    private final Limits limits;
    private final EffectRunner effects;
    private final EffectRunner.Parts parts;
    private final PendingOperations waiting;
    private long refusedFrames;

    InputHandler(Replica replica, Ports ports, Limits limits, EffectRunner effects, EffectRunner.Parts parts) {
        this.replica = replica;
        this.ports = ports;
        this.limits = limits;
        this.effects = effects;
        this.parts = parts;
        core = replica.core();
        waiting = parts.waiting();
    }

    /** Number of frames refused as malformed. */
    long refusedFrames() {
        return refusedFrames;
    }

    /** See {@link ReplicaControl#isRecordingHalt}. */
    boolean isRecordingHalt() {
        return effects.isRecordingHalt();
    }

    void handle(Input next) {
        switch (next) {
            case Input.Frame input -> onFrame(input);
            case Input.Proposal input -> onProposal(input);
            case Input.Read input -> waiting.reads().arrived(input.read());
            case Input.ReadAt input -> waiting.reads().arrivedAt(input.read(), input.minIndex());
            case Input.Change input -> parts.changes().add(replica.nowNanos(), input.change(), input.listener());
            case Input.Transfer input -> onTransfer(input);
            case Input.Persisted input -> onPersisted(input);
            case Input.Failed input -> onFailed(input);
            case Input.Disk input -> onDisk(input);
            case Input.Task input -> input.work().run();
            case Input.EntriesRead input -> parts.logReads().onAnswer(input.entries());
            case Input.ChunkRead input -> parts.catchUp().chunkRead(input.content());
            case Input.SnapshotSaved input -> onSnapshotSaved(input);
            case Input.SnapshotReceived input -> onSnapshotReceived(input);
        }
    }

    private void onFrame(Input.Frame input) {
        if (ServiceFrame.isForExtension(input.bytes())) {
            refusedFrames += replica.deliverToExtensions(input.bytes()) ? 0 : 1;
            return;
        }
        Frame frame;
        try {
            frame = FrameCodec.decode(input.bytes());
        } catch (FrameException e) {
            // A damaged frame is treated as lost.
            refusedFrames++;
            return;
        }
        Message message = frame.message();
        if (message instanceof Message.TimeoutNow && replica.hasHungDatabase()) {
            // It would only have to hand the leadership over again.
            return;
        }
        if (message instanceof Message.InstallSnapshot chunk
                && chunk.offset() > 0
                && chunk.term() == core.term()
                && ports.snapshots().lacksSpaceFor(chunk.snapshot())) {
            // With acknowledgments, the leader would send the whole snapshot over and over.
            return;
        }
        ports.observer().onReceived(message);
        effects.onMessage(message);
        core.onMessage(replica.nowNanos(), message, frame.capabilities());
        replica.carryOut();
        effects.onInputHandled();
        replica.fullDisks().update();
        if (message.to().equals(core.self())) {
            replica.rollbacks().onReceived(message);
            replica.conditions().onReceived(message);
        }
    }

    private void onProposal(Input.Proposal input) {
        boolean leads = core.role() == RoleName.LEADER;
        if (leads && parts.applier().external().isBacklogged()) {
            refuse(input.listener(), Reason.OVERLOADED, 0);
        } else if (!leads || !replica.interceptor().intercept(input.command(), input.listener())) {
            byte[] command = replica.stamper().stamp(input.command()).orElse(input.command());
            Admission admission = append(input.command(), command, input.listener());
            if (!admission.isAccepted()) {
                refuse(input.listener(), admission.refusal(), command.length);
            }
        }
    }

    /** See {@link ExtensionHost#append}. */
    @SuppressWarnings("ReferenceEquality") // observers recognize a proposal by its array
    Admission append(byte[] proposed, byte[] payload, ProposalOutcome.Listener listener) {
        if (payload != proposed) {
            ports.observer().onStamped(proposed, payload);
        }
        Admission admission = replica.fullDisks().refuses(proposed)
                ? new Admission(0, Reason.DISK_FULL)
                : core.onPropose(replica.nowNanos(), payload.length);
        if (admission.isAccepted()) {
            waiting.proposals().add(new EntryId(core.term(), admission.number()), listener);
            effects.onProposal(payload);
            replica.carryOut();
            effects.onInputHandled();
        }
        return admission;
    }

    void refuse(ProposalOutcome.Listener listener, Reason reason, int bytes) {
        ports.observer().onRefused(reason);
        listener.onOutcome(new ProposalOutcome.Refused(reason, core.leaderId(), sizeDetail(reason, bytes)));
    }

    private String sizeDetail(Reason reason, int bytes) {
        return reason == Reason.PAYLOAD_TOO_LARGE
                ? "it has " + bytes + " bytes, and the limit, Limits.entryBytesMax, is " + limits.entryBytesMax()
                : "";
    }

    private void onTransfer(Input.Transfer input) {
        Admission admission = core.onTransfer(replica.nowNanos(), input.nodeId());
        if (admission.isAccepted()) {
            waiting.transfer(input.listener());
        } else {
            ports.observer().onRefused(admission.refusal());
            input.listener().onOutcome(new TransferOutcome.Failed(admission.refusal(), core.leaderId()));
        }
    }

    private void onPersisted(Input.Persisted input) {
        effects.onWritesEnded(input.ioSeq());
        core.onPersisted(replica.nowNanos(), input.ioSeq());
        if (!core.isHalted()) {
            parts.outbox().persisted(input.ioSeq());
            waiting.snapshots().onPersisted(input.ioSeq());
        }
    }

    private void onFailed(Input.Failed input) {
        if (input.code() == HaltCode.STORAGE_FAILED) {
            effects.onWritesEnded(Long.MAX_VALUE);
        }
        core.onFailure(replica.nowNanos(), input.code(), input.evidence());
    }

    private void onDisk(Input.Disk input) {
        ports.observer().onDiskCondition(input.condition());
        replica.fullDisks().onDiskCondition(input.condition());
        core.onDiskCondition(replica.nowNanos(), input.condition());
    }

    private void onSnapshotSaved(Input.SnapshotSaved input) {
        parts.applier().snapshotSaved(input.snapshot());
        new SnapshotEvents(core).onSnapshotSaved(replica.nowNanos(), input.snapshot(), replica.obsoleteIndex());
    }

    private void onSnapshotReceived(Input.SnapshotReceived input) {
        Consumer<Boolean> finish = usable -> {
            core.onSnapshotReceived(replica.nowNanos(), input.snapshot(), usable);
            replica.carryOut();
        };
        if (input.sound()) {
            parts.applier().external().catchUp(input.snapshot(), effects.snapshotSenderTerm(), finish);
        } else {
            finish.accept(false);
        }
    }
}

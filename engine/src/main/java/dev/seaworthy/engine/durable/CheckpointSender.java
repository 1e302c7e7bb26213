package dev.seaworthy.engine.durable;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.PeerStatus;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.host.ExtensionHost;
import dev.seaworthy.engine.host.ExtensionMessage;
import java.io.EOFException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Serves one checkpoint at a time from the leader. While members fetch it and catch up, the log is not compacted;
 * otherwise they would need another checkpoint after each one. Used on the replica's thread.
 */
final class CheckpointSender implements CheckpointListener {
    /** A member is given up after so many election timeouts in which it has neither asked nor come closer. */
    static final int IDLE_CHECKS_MAX = 8;

    /** Further requests are dropped, and repeated by their members. */
    private static final int WAITING_BLOCKS_MAX = 32;

    /** After so many failed checkpoints, another leader should try. */
    private static final int FAILURES_MAX = 2;

    private static final byte[] NOTHING = {};

    private record BlockRequest(Member from, Block block) {}

    private static final class Receiver {
        private long wantedIndex;

        /** Whether it replaces a damaged database, so that its log says nothing about its progress. */
        private boolean repairs;

        private long matchIndex;
        private long smallestLag = Long.MAX_VALUE;
        private int idleChecks;
        private int stalledChecks;

        /** The furthest block that it has asked for; null if none. */
        private Block furthest;
    }

    private final ExtensionHost host;
    private final StateFiles files;
    private final DatabaseScheduler scheduler;
    private final JobLane transfers;
    private final int stalledChecksMax;
    private final Map<Member, Receiver> receivers = new LinkedHashMap<>();

    /** The reads that wait for the transport's rate limit. It is asked again with every run and heartbeat. */
    private final Map<BlockRequest, Runnable> throttled = new LinkedHashMap<>();

    /** Null if there is no complete checkpoint. */
    private Manifest manifest;

    /** When the checkpoint was requested that is being created; {@link Long#MAX_VALUE} if none is. */
    private long creatingSinceNanos = Long.MAX_VALUE;

    /** After how long that counts as hung. It follows the longest that has succeeded, so a slow one is tried again. */
    private long hungAfterNanos;

    private long failingUntilNanos = Long.MIN_VALUE;
    private long retryNanos;

    /** How many checkpoints have failed since a member last installed one. */
    private int failures;

    /** When the receivers were last checked, or the first one has asked; {@link Long#MAX_VALUE} without any. */
    private long checkedNanos = Long.MAX_VALUE;

    CheckpointSender(
            ExtensionHost host,
            StateFiles files,
            DatabaseScheduler scheduler,
            JobLane transfers,
            DurableLimits limits) {
        stalledChecksMax = limits.stalledTimeoutsMax();
        hungAfterNanos =
                Math.max(stalledChecksMax, 2 * IDLE_CHECKS_MAX) * host.limits().electionTimeoutMaxNanos();
        this.host = host;
        this.files = files;
        this.scheduler = scheduler;
        this.transfers = transfers;
    }

    /** Whether members will need entries that a snapshot up to this index would drop. */
    boolean needsLog(long snapshotIndex) {
        return (isCreating() && !isHung() || manifest != null)
                && receivers.values().stream()
                        .anyMatch(receiver ->
                                receiver.stalledChecks < stalledChecksMax && receiver.matchIndex < snapshotIndex);
    }

    /** Whether a checkpoint hangs, or recently one was damaged or several have failed. Those causes may pass. */
    boolean isFailing() {
        return host.now() < failingUntilNanos || isHung();
    }

    private boolean isCreating() {
        return creatingSinceNanos != Long.MAX_VALUE;
    }

    private boolean isHung() {
        return isCreating() && host.now() - creatingSinceNanos > hungAfterNanos;
    }

    /** Whether a member has lately asked for the replacement of a damaged database. */
    boolean repairs(Member member) {
        return receivers.containsKey(member) && receivers.get(member).repairs;
    }

    /** @param knownId the checkpoint whose manifest the member has; 0 for none */
    void onManifestRequest(Member from, long wantedIndex, long knownId, boolean repairs) {
        if (!isLeader() || wantedIndex > host.replica().appliedIndex()) {
            return;
        }
        Receiver receiver = receivers.computeIfAbsent(from, member -> new Receiver());
        receiver.wantedIndex = wantedIndex;
        receiver.repairs = repairs;
        receiver.matchIndex = 0;
        receiver.idleChecks = 0;
        receiver.smallestLag = Long.MAX_VALUE;
        checkedNanos = Math.min(checkedNanos, host.now());
        if (manifest != null && manifest.coveredIndex() < wantedIndex) {
            discard();
        }
        if (manifest == null && !isCreating() && host.now() >= retryNanos) {
            creatingSinceNanos = host.now();
            scheduler.checkpointForMembers(this);
        } else if (manifest != null && manifest.id() != knownId) {
            host.send(from, ExtensionMessage.MANIFEST_REPLY, manifest);
        }
    }

    @Override
    public void onComplete(Manifest complete, Path directory) {
        hungAfterNanos = Math.max(hungAfterNanos, 2 * (host.now() - creatingSinceNanos));
        creatingSinceNanos = Long.MAX_VALUE;
        failingUntilNanos = Long.MIN_VALUE;
        manifest = complete;
        receivers.keySet().forEach(member -> host.send(member, ExtensionMessage.MANIFEST_REPLY, complete));
    }

    @Override
    public void onFailure(Throwable cause) {
        creatingSinceNanos = Long.MAX_VALUE;
        retryNanos = host.now() + IDLE_CHECKS_MAX * host.core().quorumTimeoutNanos();
        if (++failures >= FAILURES_MAX || cause instanceof DamagedCheckpointException) {
            // The receiver needs another leader. Halting instead could cost the quorum.
            int checks = cause instanceof DamagedCheckpointException ? stalledChecksMax : 2 * IDLE_CHECKS_MAX;
            failingUntilNanos = host.now() + checks * host.core().quorumTimeoutNanos();
        }
    }

    void onBlockRequest(Member from, Block block, byte[] incomingHash, byte[] currentHash) {
        if (manifest == null || !block.isIn(manifest) || transfers.size() + throttled.size() >= WAITING_BLOCKS_MAX) {
            return;
        }
        Receiver receiver = receivers.get(from);
        if (receiver != null && (receiver.furthest == null || Block.ORDER.compare(block, receiver.furthest) > 0)) {
            receiver.furthest = block;
            receiver.stalledChecks = 0;
        }
        throttled.put(new BlockRequest(from, block), () -> sendBlock(from, block, incomingHash, currentHash));
        sendAdmittedBlocks();
    }

    private void sendAdmittedBlocks() {
        for (BlockRequest request : List.copyOf(throttled.keySet())) {
            if (host.admitsChunk(request.from(), request.block().bytes())) {
                throttled.remove(request).run();
            }
        }
    }

    private void sendBlock(Member from, Block block, byte[] incomingHash, byte[] currentHash) {
        Path file = block.file(files.checkpoint(manifest.id()), manifest);
        transfers.attempt(
                "reading a checkpoint",
                () -> {
                    byte[] content = files.read(file, block.offset(), block.bytes());
                    if (content.length < block.bytes()) {
                        throw new EOFException(
                                file.getFileName() + " has shrunk: the files of a checkpoint must not change");
                    }
                    byte[] hash = Block.hash(content);
                    boolean known = Arrays.equals(hash, incomingHash) || Arrays.equals(hash, currentHash);
                    return block.with(hash, known ? NOTHING : content);
                },
                reply -> host.send(from, ExtensionMessage.BLOCK_REPLY, reply),
                cause -> {
                    if (manifest != null && block.isIn(manifest)) {
                        discard();
                        onFailure(cause);
                    }
                });
    }

    void afterRun() {
        if (!throttled.isEmpty() && isLeader()) {
            sendAdmittedBlocks();
        }
        if (!isLeader()) {
            receivers.clear();
        } else if (host.now() >= checkNanos()) {
            checkedNanos = host.now();
            List<PeerStatus> peers = host.core().status().peers();
            receivers
                    .entrySet()
                    .removeIf(entry -> peers.stream()
                            .noneMatch(peer ->
                                    peer.member().equals(entry.getKey()) && isCatchingUp(entry.getValue(), peer)));
        }
        if (receivers.isEmpty()) {
            checkedNanos = Long.MAX_VALUE;
            discard();
        }
    }

    private boolean isCatchingUp(Receiver receiver, PeerStatus peer) {
        receiver.matchIndex = peer.matchIndex();
        long lag = host.core().commitIndex() - peer.matchIndex();
        receiver.idleChecks = lag < receiver.smallestLag ? 0 : receiver.idleChecks + 1;
        receiver.smallestLag = Math.min(lag, receiver.smallestLag);
        boolean hasInstalled = !receiver.repairs && peer.matchIndex() >= receiver.wantedIndex;
        // A member with a hung disk keeps asking, and would fill the leader's disk with log.
        if (hasInstalled || isCreating()) {
            receiver.stalledChecks = 0;
        } else if (++receiver.stalledChecks == stalledChecksMax) {
            host.probe(DurableProbe.RECEIVER_STALLED);
        }
        failures = hasInstalled ? 0 : failures;
        boolean hasCaughtUp = hasInstalled && peer.caughtUp();
        return !hasCaughtUp && receiver.idleChecks < IDLE_CHECKS_MAX;
    }

    long nextDeadlineNanos() {
        return throttled.isEmpty()
                ? checkNanos()
                : Math.min(checkNanos(), host.now() + host.limits().heartbeatNanos());
    }

    /** Follows the current timeout, which is long for a moment after one slow commit. */
    private long checkNanos() {
        return checkedNanos == Long.MAX_VALUE
                ? checkedNanos
                : checkedNanos + host.core().quorumTimeoutNanos();
    }

    private void discard() {
        throttled.clear();
        if (manifest != null) {
            long id = manifest.id();
            manifest = null;
            // Behind the reads that are under way.
            transfers.run("releasing a checkpoint", () -> {}, () -> scheduler.deleteCheckpoint(id));
        }
    }

    /** Only a leader serves: it leads a term in one process, so the ids of its checkpoints are unique in that term. */
    private boolean isLeader() {
        return host.core().role() == RoleName.LEADER;
    }
}

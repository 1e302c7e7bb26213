package dev.seaworthy.service.ops;

import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.PeerStatus;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.engine.trace.Counters;
import dev.seaworthy.node.NodeStatus;
import dev.seaworthy.node.transport.TransportStatus;
import dev.seaworthy.service.ops.MetricBuilder.Labelled;
import dev.seaworthy.storage.thread.StorageStatistics;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.List;
import java.util.Map;

/** Converts a member's status to metrics. Pure functions. */
final class NodeMetrics {
    private NodeMetrics() {}

    static List<MetricSnapshot> of(NodeStatus now) {
        MetricBuilder families = new MetricBuilder();
        server(families, now);
        raft(families, now.replica(), now.appliedIndex());
        ConditionMetrics.add(
                families,
                now.condition().stalled() ? 1 : 0,
                now.condition().damaged() || now.condition().snapshotWasDamaged() ? 1 : 0,
                Map.of(0L, now.condition().divergences()));
        addCounters(families, now.counters());
        peers(families, now.replica().peers());
        storage(families, now.storage(), now.replica());
        transport(families, now.transport(), now.refusedFrames());
        return families.all();
    }

    /** Metrics that etcd has, too. */
    private static void server(MetricBuilder to, NodeStatus now) {
        Status replica = now.replica();
        to.gauge("etcd_server_has_leader", "Whether this member knows a leader.", replica.leaderId() != 0)
                .gauge("etcd_server_is_leader", "Whether this member is the leader.", replica.role() == RoleName.LEADER)
                .gauge(
                        "etcd_server_is_learner",
                        "Whether this member is a learner.",
                        replica.configuration().learners().contains(replica.self()))
                .totalGauge(
                        "etcd_server_proposals_committed",
                        "Index of the last entry that this member knows to be committed.",
                        replica.commitIndex())
                .totalGauge(
                        "etcd_server_proposals_applied",
                        "Index of the last entry applied to this member's store.",
                        now.appliedIndex())
                .gauge(
                        "etcd_server_proposals_pending",
                        "Proposals made at this member that have no outcome yet.",
                        now.proposalsWaiting());
    }

    private static void raft(MetricBuilder to, Status replica, long applied) {
        to.states("seaworthy_raft_role", "1 for this member's current role.", "role", replica.role())
                .gauge("seaworthy_raft_term", "The current term.", replica.term())
                .gauge("seaworthy_raft_leader_id", "Node id of the leader, 0 if unknown.", replica.leaderId())
                .gauge("seaworthy_raft_commit_index", "Index of the last committed entry.", replica.commitIndex())
                .gauge("seaworthy_raft_applied_index", "Index of the last applied entry.", applied)
                .gauge(
                        "seaworthy_raft_first_log_index",
                        "Index of the first entry still in the log.",
                        replica.firstIndex())
                .gauge("seaworthy_raft_last_log_index", "Index of the last entry in the log.", replica.lastIndex())
                .gauge(
                        "seaworthy_raft_durable_index",
                        "Index of the last entry that is durable on this member.",
                        replica.durableIndex())
                .gauge(
                        "seaworthy_raft_snapshot_index",
                        "Index of the last entry in the newest snapshot.",
                        replica.snapshotIndex())
                .gauge(
                        "seaworthy_raft_uncommitted_bytes",
                        "Payload bytes in the log that are not known to be committed.",
                        replica.uncommittedBytes())
                .gauge("seaworthy_raft_reads_pending", "Reads waiting for confirmation.", replica.pendingReads())
                .gauge(
                        "seaworthy_raft_recovering",
                        "Whether this member is still getting back entries that its disk has lost.",
                        replica.recovering())
                .gauge(
                        "seaworthy_raft_incarnation",
                        "How many times this disk was found to have lost acknowledged entries.",
                        replica.incarnation())
                .gauge(
                        "seaworthy_raft_voters",
                        "Number of voters; in a joint configuration, those of the new one.",
                        replica.configuration().voters().size())
                .gauge(
                        "seaworthy_raft_learners",
                        "Number of learners.",
                        replica.configuration().learners().size());
    }

    private static void addCounters(MetricBuilder to, Counters counters) {
        to.counter(
                        "seaworthy_raft_elections_started",
                        "Elections in which this member asked for votes.",
                        counters.electionsStarted())
                .counter("seaworthy_raft_elections_won", "Elections that this member won.", counters.electionsWon())
                .counter("seaworthy_raft_messages_sent", "Messages sent to other members.", counters.messagesSent())
                .counter(
                        "seaworthy_raft_messages_received",
                        "Messages received from other members.",
                        counters.messagesReceived())
                .counter("seaworthy_raft_entries_appended", "Entries appended to the log.", counters.entriesAppended())
                .counter("seaworthy_raft_entries_applied", "Entries applied.", counters.entriesApplied())
                .counter(
                        "seaworthy_raft_truncations",
                        "How many times entries were removed because they conflicted with a leader's.",
                        counters.truncations())
                .counter(
                        "seaworthy_raft_reads_confirmed",
                        "Linearizable reads confirmed. Reads confirmed together count as one.",
                        counters.readsConfirmed())
                .counter(
                        "seaworthy_raft_snapshots_taken",
                        "Snapshots that this member began to take.",
                        counters.snapshotsTaken())
                .counter(
                        "seaworthy_raft_snapshots_installed",
                        "Snapshots received from a leader and installed.",
                        counters.snapshotsInstalled())
                .counters("seaworthy_raft_role_changes", "Changes of role, term or leader.", counters::roleChanges)
                .counters("seaworthy_raft_messages_ignored", "Messages ignored.", counters::ignored)
                .counters(
                        "seaworthy_raft_requests_refused",
                        "Proposals, reads, membership changes and leadership transfers that the replica refused.",
                        counters::refused)
                .counters("seaworthy_raft_reads_failed", "Reads that were not confirmed.", counters::readsFailed)
                .counters(
                        "seaworthy_raft_transfers_ended", "Leadership transfers that ended.", counters::transfersEnded);
    }

    private static void peers(MetricBuilder to, List<PeerStatus> peers) {
        Labelled<PeerStatus> byPeer = to.by("peer", peers, peer -> label(peer.member()));
        byPeer.gauge(
                "seaworthy_raft_peer_match_index",
                "Index up to which the peer's log is known to be durable.",
                PeerStatus::matchIndex);
        byPeer.gauge(
                "seaworthy_raft_peer_inflight_messages",
                "Messages with entries in flight to the peer.",
                PeerStatus::inflightMessages);
        byPeer.gauge(
                "seaworthy_raft_peer_inflight_bytes",
                "Payload bytes in flight to the peer.",
                PeerStatus::inflightBytes);
        byPeer.gauge(
                "seaworthy_raft_peer_caught_up",
                "Whether the peer has caught up with this leader.",
                peer -> peer.caughtUp() ? 1 : 0);
        byPeer.gauge(
                "seaworthy_raft_peer_snapshot_offset_bytes",
                "How many bytes of a snapshot the peer has received.",
                PeerStatus::snapshotOffset);
    }

    private static String label(Member peer) {
        return Long.toString(peer.nodeId());
    }

    /** The metrics of the disk that hosts have, too. */
    static void disk(MetricBuilder to, DiskCondition condition, long usableBytes) {
        to.states("seaworthy_storage_disk_condition", "1 for the disk's current condition.", "condition", condition);
        if (usableBytes != Long.MAX_VALUE) {
            to.gauge(
                    "seaworthy_storage_usable_bytes",
                    "Free bytes beyond the reserve, as of the last check of the disk. Writes stop below 256 MiB.",
                    usableBytes);
        }
    }

    private static void storage(MetricBuilder to, StorageStatistics disk, Status replica) {
        disk(to, disk.condition(), disk.usableBytes());
        to.gauge(
                        "seaworthy_storage_log_entries",
                        "Number of entries in the log.",
                        replica.lastIndex() - replica.firstIndex() + 1)
                .counter("seaworthy_storage_batches_written", "Batches made durable.", disk.batchesWritten())
                .counter(
                        "seaworthy_storage_syncs",
                        "Writes that were synced; batches that wait together share one.",
                        disk.syncs())
                .counter(
                        "seaworthy_storage_written_bytes",
                        "Approximate number of bytes written to the log.",
                        disk.bytesWritten())
                .gauge("seaworthy_storage_queued_batches", "Batches waiting to be written.", disk.queuedBatches())
                .gauge(
                        "seaworthy_storage_queued_bytes",
                        "Approximate number of bytes waiting to be written.",
                        disk.queuedBytes())
                .counter(
                        "seaworthy_storage_old_entries_read",
                        "Requests for old entries answered from disk.",
                        disk.readsAnswered())
                .counter(
                        "seaworthy_storage_space_refusals",
                        "How many times a write had to wait for disk space.",
                        disk.spaceRefusals())
                .counter("seaworthy_storage_snapshots_saved", "Snapshots made durable.", disk.snapshotsSaved())
                .counter(
                        "seaworthy_storage_snapshots_postponed",
                        "How many times a snapshot had to wait for disk space.",
                        disk.snapshotsPostponed());
    }

    private static void transport(MetricBuilder to, TransportStatus network, long refusedFrames) {
        to.counter("seaworthy_transport_sent_bytes", "Bytes sent to other members.", network.bytesSent())
                .counter("seaworthy_transport_sent_frames", "Frames sent to other members.", network.framesSent())
                .counter(
                        "seaworthy_transport_received_bytes",
                        "Bytes received from other members.",
                        network.bytesReceived())
                .counter("seaworthy_transport_received_frames", "Complete frames received.", network.framesReceived())
                .counter(
                        "seaworthy_transport_dropped_frames",
                        "Frames dropped before they were sent.",
                        network.framesDropped())
                .counter(
                        "seaworthy_transport_refused_frames",
                        "Received frames that were not valid messages.",
                        refusedFrames)
                .counter(
                        "seaworthy_transport_accepted_connections",
                        "Incoming connections accepted.",
                        network.accepted())
                .counter(
                        "seaworthy_transport_refused_handshakes",
                        "Handshakes refused by this member or by the other side.",
                        network.refused())
                .counter(
                        "seaworthy_transport_hostile_connections",
                        "Connections closed because they sent something no member sends.",
                        network.hostile())
                .counter(
                        "seaworthy_transport_timed_out_connections",
                        "Connections closed because nothing arrived.",
                        network.timedOut())
                .counter(
                        "seaworthy_transport_crowded_out_connections",
                        "Connections closed because there were too many.",
                        network.crowdedOut())
                .counter("seaworthy_transport_failed_connects", "Failed attempts to connect.", network.connectFailed())
                .gauge(
                        "seaworthy_transport_inbound_connections",
                        "Open incoming connections.",
                        network.inbound().size());
        Labelled<TransportStatus.Peer> byPeer = to.by("peer", network.peers(), peer -> label(peer.member()));
        byPeer.gauge(
                "seaworthy_transport_peer_connected",
                "Whether frames can be sent to the peer.",
                peer -> peer.connected() ? 1 : 0);
        byPeer.gauge(
                "seaworthy_transport_peer_queued_bytes",
                "Bytes waiting for the connection to the peer.",
                TransportStatus.Peer::queuedBytes);
    }
}

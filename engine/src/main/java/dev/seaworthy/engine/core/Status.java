package dev.seaworthy.engine.core;

import java.util.List;

/**
 * The consensus state of a replica at one moment, for people and monitoring.
 *
 * @param self the identity of the replica
 * @param role its role
 * @param term the current term
 * @param leaderId the node that leads the current term; {@link HardState#NOBODY} if unknown
 * @param firstIndex the first entry in the log; {@code lastIndex + 1} if there is none
 * @param lastIndex the last entry of the log, durable or not
 * @param durableIndex the last index known to be durable on the replica's disk
 * @param commitIndex the last index known to be committed
 * @param snapshotIndex the last entry that the newest snapshot covers; 0 if there is none
 * @param configurationIndex the entry that holds the configuration in force; 0 for the initial one
 * @param configuration the configuration in force
 * @param configurationCommitted whether that configuration is known to be committed
 * @param incarnation how often the replica's disk was found to have lost acknowledged entries
 * @param recovering whether the replica has yet to receive again what its disk lost
 * @param disk the condition of its disk, as last reported by the store
 * @param pendingReads how many reads await confirmation
 * @param uncommittedBytes the payload bytes in the log that are not known to be committed
 * @param transferTarget the member that is to take over the leadership; null if no transfer is in progress
 * @param peers what a leader knows about the other members; empty in any other role
 * @param lastTerm the term of the entry at {@code lastIndex}
 */
public record Status(
        Member self,
        RoleName role,
        long term,
        long leaderId,
        long firstIndex,
        long lastIndex,
        long durableIndex,
        long commitIndex,
        long snapshotIndex,
        long configurationIndex,
        Configuration configuration,
        boolean configurationCommitted,
        long incarnation,
        boolean recovering,
        DiskCondition disk,
        int pendingReads,
        long uncommittedBytes,
        Member transferTarget,
        List<PeerStatus> peers,
        long lastTerm) {

    static Status of(CoreState state) {
        Leader leader = state.role instanceof Leader own ? own : null;
        return new Status(
                state.self(),
                state.role.roleName(),
                state.term(),
                state.role.leaderId(),
                state.log.base().index() + 1,
                state.log.lastIndex(),
                state.durability.durableIndex(),
                state.commitIndex,
                state.snapshot == null ? 0 : state.snapshot.last().index(),
                state.configurations.activeIndex(),
                state.configuration(),
                state.isConfigurationCommitted(),
                state.hardState.incarnation(),
                state.hardState.recovering(),
                state.disk,
                leader == null ? state.askedReads.pending() : leader.reads().pending(),
                state.log.bytesBetween(state.commitIndex, state.log.lastIndex()),
                leader == null || leader.transfer() == null
                        ? null
                        : leader.transfer().target(),
                leader == null
                        ? List.of()
                        : leader.peers().stream()
                                .map(peer -> peer.status(
                                        state.log.lastIndex(),
                                        state.nowNanos,
                                        state.limits().electionTimeoutMinNanos(),
                                        state.capabilities.getOrDefault(peer.member(), Capabilities.NONE)))
                                .toList(),
                state.log.lastTerm());
    }
}

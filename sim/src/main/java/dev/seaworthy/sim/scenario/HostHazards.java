package dev.seaworthy.sim.scenario;

import dev.seaworthy.sim.scenario.HostStep.Kind;
import java.util.List;

/**
 * The faults, shapes of partitions and steps from which {@link GroupScenarioGenerator} draws. Their order is part of
 * what a seed means.
 */
final class HostHazards {
    static final List<Enum<?>> KINDS = List.of(
            FaultKind.CRASH,
            FaultKind.KILL,
            Kind.TRIGGERED_CRASH,
            FaultKind.PAUSE,
            Kind.DRAIN,
            PartitionShape.ISOLATE_FROM_PEERS,
            FaultKind.PARTITION,
            FaultKind.LOSS,
            FaultKind.DUPLICATION,
            FaultKind.DELAY,
            FaultKind.SLOW_DISK,
            FaultKind.STALL_DISK,
            FaultKind.FULL_DISK,
            FaultKind.WRITE_ERROR,
            FaultKind.READ_ERROR,
            FaultKind.BIT_ROT,
            FaultKind.LOSE_SUFFIX,
            FaultKind.WIPE,
            Kind.THROWING_MACHINE,
            Kind.FLOOD,
            Kind.SLOW_GROUP,
            Kind.CREATE,
            Kind.MOVE,
            Kind.TRIGGERED_MOVE,
            Kind.DELETE,
            Kind.TRANSFER,
            Kind.SNAPSHOT,
            Kind.ADD_HOST,
            Kind.REMOVE_HOST,
            Kind.CALLS);

    /** These matter only while something else is going on. */
    static final List<FaultKind> ACCOMPANYING_FAULTS = List.of(
            FaultKind.BANDWIDTH,
            FaultKind.CLOG,
            FaultKind.RESET,
            FaultKind.STALE,
            FaultKind.BIT_FLIP,
            FaultKind.CLOCK_JUMP,
            FaultKind.REBOOT,
            FaultKind.SUSPEND,
            FaultKind.SNAPSHOT_ERROR,
            FaultKind.FILE_SHORTAGE);

    /** The steps that an operator asks for. */
    static final List<Kind> REQUESTS = List.of(
            Kind.CREATE,
            Kind.MOVE,
            Kind.DELETE,
            Kind.TRANSFER,
            Kind.SNAPSHOT,
            Kind.ADD_HOST,
            Kind.REMOVE_HOST,
            Kind.CHANGE_MEMBERS,
            Kind.CREATE,
            Kind.MOVE,
            Kind.TRIGGERED_MOVE,
            Kind.DRAIN);

    static final List<TriggerEvent> TRIGGERS = List.of(
            TriggerEvent.VOTE_SENT,
            TriggerEvent.BECAME_LEADER,
            TriggerEvent.APPEND_ACKED,
            TriggerEvent.TRUNCATED,
            TriggerEvent.CONFIGURATION_APPENDED,
            TriggerEvent.COMPACTED,
            TriggerEvent.SNAPSHOT_INSTALLED);

    static final List<PartitionShape> PARTIAL_SHAPES = List.of(
            PartitionShape.MUTE,
            PartitionShape.DEAF,
            PartitionShape.SPLIT,
            PartitionShape.BRIDGE,
            PartitionShape.LINKS,
            PartitionShape.LINKS,
            PartitionShape.ISOLATE);

    static final List<Enum<?>> LASTING = List.of(
            FaultKind.CRASH,
            FaultKind.PAUSE,
            PartitionShape.MUTE,
            PartitionShape.DEAF,
            PartitionShape.ISOLATE_FROM_PEERS,
            FaultKind.LOSS,
            FaultKind.BANDWIDTH,
            FaultKind.STALL_DISK,
            FaultKind.SLOW_DISK,
            FaultKind.FULL_DISK);

    private HostHazards() {}
}

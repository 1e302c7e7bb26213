package dev.seaworthy.cli.client;

import dev.seaworthy.engine.core.HaltCode;
import java.util.OptionalLong;

/** Why a voter does not count as working, and what repairs it. */
enum ReplicaFault {
    UNKNOWN("was not asked, or gave no details"),
    SILENT("does not answer"),
    LOST("has lost its replica"),
    HALTED("has a halted replica"),
    RECOVERING("may have lost entries, and does not vote"),
    NOT_RUNNING("runs no replica yet"),
    DISK_FULL("has a full disk"),
    DISK_STALLED("has a disk that completes no writes"),
    CUT_OFF("knows no leader, although others do"),
    STALLED("does not apply the entries that are committed"),
    UNRESPONSIVE("does not answer its leader"),
    DIVERGED("has halted, because it differs from the majority"),
    SPLIT_BRAIN("has halted, because the members do not share one history"),
    CLONED("has run as two processes within the last minute");

    private final String description;

    ReplicaFault(String description) {
        this.description = description;
    }

    /** @param code the name of a {@link HaltCode}, which may be one of a newer release; empty if it is unknown */
    static ReplicaFault ofHalt(String code) {
        if (code.equals(HaltCode.DIVERGED.name())) {
            return DIVERGED;
        }
        return code.equals(HaltCode.SPLIT_BRAIN.name()) ? SPLIT_BRAIN : HALTED;
    }

    String description() {
        return description;
    }

    /** Whether the voter's data may be gone, so that a majority of such voters may need a forced recovery. */
    boolean mayBePermanent() {
        return this == SILENT || this == LOST || this == HALTED || this == RECOVERING || this == DIVERGED;
    }

    /**
     * @param group empty for a cluster of members
     * @param hasQuorum whether the voters can be changed
     */
    String remedy(OptionalLong group, long node, boolean hasQuorum) {
        String orReplace = hasQuorum ? "; if it is lost, " + replacement(group, node) : "";
        return switch (this) {
            case UNKNOWN ->
                group.isEmpty()
                        ? "use --cluster, or list all members in --endpoints"
                        : "add the missing hosts to --endpoints";
            case SILENT -> "start it, or check the network" + orReplace;
            case LOST, DIVERGED -> hasQuorum ? replacement(group, node) : "replace it when there is a quorum";
            case SPLIT_BRAIN ->
                "a restart does not help; save both sides with 'seaworthy snapshot save FILE --allow-stale"
                        + (group.isEmpty() ? "" : " --group " + group.getAsLong())
                        + "', adding '--data DIR' for this one once it is stopped, and keep one side;"
                        + " see docs/operators/divergence.md#a-split-brain";
            case CLONED ->
                "stop the one on a copy of the data directory, which the others' logs name, and delete the copy";
            case HALTED -> "correct the cause that its log names, and restart it" + orReplace;
            case RECOVERING -> hasQuorum ? "wait until a leader has sent them again" : "only a leader can repair it";
            case NOT_RUNNING ->
                "wait, or see its log"
                        + (hasQuorum || group.isEmpty() ? "" : "; if a restore or recovery was interrupted, repeat it");
            case DISK_FULL -> "free space on it, or enlarge it";
            case DISK_STALLED -> "check the device" + orReplace;
            case CUT_OFF, UNRESPONSIVE -> "check the network between the peer ports";
            case STALLED -> "wait if it is receiving a snapshot; otherwise see its log, and check the network";
        };
    }

    private String replacement(OptionalLong group, long node) {
        if (group.isEmpty()) {
            return "run 'seaworthy member remove " + node + "' and 'seaworthy member add --peer HOST:PORT'";
        }
        // A host that answers can take the new replica itself.
        String successor = this == HALTED || this == DIVERGED ? Long.toString(node) : "HOST";
        return group.getAsLong() == GroupOption.CATALOG
                ? "run 'seaworthy member remove " + node
                        + " --group 0' and 'seaworthy member add --group 0 --host NEW --peer HOST:PORT'"
                : "run 'seaworthy member replace " + node + " --with " + successor + " --group " + group.getAsLong()
                        + "'";
    }
}

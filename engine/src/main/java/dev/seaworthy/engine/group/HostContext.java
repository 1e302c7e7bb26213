package dev.seaworthy.engine.group;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.digest.DigestOptions;
import java.util.TreeSet;

/** The state that the parts of a host share. */
final class HostContext {
    final Member self;
    final HostOptions options;
    final DigestOptions digests;
    final HostPorts ports;
    final GroupScheduler groups;
    final Peers peers;
    final RecoveryFences fences;
    final DiskRollback rollback;
    final SnapshotThrottle throttle;
    final CreationThrottle creations = new CreationThrottle(this);
    final FairShare requestMemory;

    /** The time of the current or last run. */
    long now;

    /** How often a replica has halted. */
    long halts;

    /** How many replicas lead, except the catalog's. */
    int leaders;

    /** How many replicas have entries in memory. */
    int cachingGroups;

    boolean draining;

    /** Whether the catalog wants no replicas on this host. */
    boolean isDrained;

    private final TreeSet<Long> hungGroups = new TreeSet<>();
    private long seed;

    HostContext(Member self, long seed, HostOptions options, DigestOptions digests, HostPorts ports) {
        this.self = self;
        this.seed = seed;
        this.options = options;
        this.digests = digests;
        this.ports = ports;
        groups = new GroupScheduler(options.limits(), this::probe);
        peers = new Peers(this, seed);
        fences = new RecoveryFences(this);
        rollback = new DiskRollback(this);
        throttle = new SnapshotThrottle(options);
        requestMemory = new FairShare(options.memoryPartBytes());
    }

    /** A seed for the core of a replica. */
    long nextSeed() {
        return Digest.mix(++seed);
    }

    void setHung(long groupId, boolean isHung) {
        if (isHung) {
            hungGroups.add(groupId);
        } else {
            hungGroups.remove(groupId);
        }
    }

    /**
     * While one database hangs, those of idle groups may hang unnoticed. So the host takes leaderships only from hosts
     * that shut down. So does one that is drained.
     */
    int announcedLeaders() {
        return hungGroups.isEmpty() && !isDrained ? leaders : Integer.MAX_VALUE;
    }

    boolean acceptsLeaders() {
        return !draining && disk() == DiskCondition.OK;
    }

    DiskCondition disk() {
        return ports.storage().condition(now);
    }

    void probe(HostProbe probe) {
        ports.observer().onProbe(probe);
    }
}

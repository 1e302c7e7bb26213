package dev.seaworthy.engine.core;

/**
 * The fixed parameters of a core.
 *
 * @param self the identity of the replica: its node and disk
 * @param limits its limits and timeouts; if leases are used, election timeouts must be the same on all members
 * @param seed the seed of its random numbers; must be different for every replica and every start
 * @param electionPriority 0 for preferred leaders; a node of priority n waits for n additional minimum election
 *     timeouts before it campaigns; at most {@link #PRIORITY_MAX}. This is only a preference: any voter with an
 *     up-to-date log can be elected
 * @param leaseClock the clock drift bound if leases may answer reads; null to disable leases
 * @param capabilities the {@link Capabilities} that the replica uses; {@link Capabilities#LEASE} is removed if there is
 *     no lease clock
 * @param internalLimits usually {@link InternalLimits#DEFAULT}
 */
public record CoreOptions(
        Member self,
        Limits limits,
        long seed,
        int electionPriority,
        ClockBound leaseClock,
        int capabilities,
        InternalLimits internalLimits) {
    /** The priority of the least preferred leaders. */
    public static final int PRIORITY_MAX = 10;

    public CoreOptions {
        if (electionPriority < 0 || electionPriority > PRIORITY_MAX) {
            throw new IllegalArgumentException(
                    "an election priority lies between 0 and " + PRIORITY_MAX + ", not at " + electionPriority);
        }
        if (leaseClock == null) {
            // Without a lease clock, the replica forgets its promise on restart, so it must not announce leases.
            capabilities &= ~Capabilities.LEASE;
        }
    }

    /** Options with the default internal limits. */
    public CoreOptions(
            Member self, Limits limits, long seed, int electionPriority, ClockBound leaseClock, int capabilities) {
        this(self, limits, seed, electionPriority, leaseClock, capabilities, InternalLimits.DEFAULT);
    }

    /** Options with priority 0, without leases, and with everything else that this release supports. */
    public static CoreOptions of(Member self, Limits limits, long seed) {
        return new CoreOptions(self, limits, seed, 0, null, Capabilities.ALL);
    }
}

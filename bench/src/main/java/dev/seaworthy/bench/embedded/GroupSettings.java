package dev.seaworthy.bench.embedded;

import java.util.List;

/**
 * The settings that all systems of a run have in common. They reach the hosts as system properties.
 *
 * @param groups the number of groups; they are numbered from 1
 * @param electionTimeoutMillis the minimum election timeout, of which the maximum is twice; 0 lets each system choose
 */
public record GroupSettings(int groups, int electionTimeoutMillis) {
    /** One group, with the timeouts that each system chooses. */
    public static final GroupSettings ONE_GROUP = new GroupSettings(1, 0);

    private static final String GROUPS = "seaworthy.bench.groups";
    private static final String ELECTION_TIMEOUT = "seaworthy.bench.electionTimeoutMillis";

    /** The settings that this host was started with. */
    public static GroupSettings ofThisProcess() {
        return new GroupSettings(Integer.getInteger(GROUPS, 1), Integer.getInteger(ELECTION_TIMEOUT, 0));
    }

    /** The minimum election timeout, or the system's own choice if the run has none. */
    public int electionTimeoutMillisOr(int chosen) {
        return electionTimeoutMillis == 0 ? chosen : electionTimeoutMillis;
    }

    List<String> javaArguments() {
        return List.of("-D" + GROUPS + "=" + groups, "-D" + ELECTION_TIMEOUT + "=" + electionTimeoutMillis);
    }
}

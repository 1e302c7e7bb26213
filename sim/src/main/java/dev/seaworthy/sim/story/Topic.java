package dev.seaworthy.sim.story;

import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.event.ProtocolEvent.Halted;
import dev.seaworthy.sim.event.Violated;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a failure is about, and therefore what its story follows. Without a topic, a story follows the log. */
enum Topic {
    ROLES(
            "Leader(ship|Loss)|_LEADER|STEP_DOWN|Campaign|Elect|ELECTION|Failover|Priority|Transfer|Vote",
            "^is FOLLOWER.*: (?!the replica started|a message from the leader)"
                    + "|transfer|^decides: .*(leader|suspicion)"),
    SNAPSHOTS("(?i)snapshot|checkpoint|compact|chunk|base_moved|laggard|DurableState", "checkpoint|snapshot|database"),
    LEASES("HeldLease|KeepAlive|LockQueue|Fencing", "\\b(lease|lock|keep alive)"),
    READS(
            "Read(Index|Confirmed|YourWrites)|^Lease |Linearizability|MinIndex",
            "^fails read|^decides: .*\\b(read|query)"),
    DISKS("^Disk |Recovery|Verdict|REPEATED_READ", "disk|^reads |^opens (?!.*clean)|^rebuilds |^loses |^is left with"),
    TIMERS("Timers", "timer");

    private final Pattern failures;

    /** Selects the lines of the timeline that the story quotes. */
    final Pattern lines;

    Topic(String failures, String lines) {
        this.failures = Pattern.compile(failures);
        this.lines = Pattern.compile(lines);
    }

    static List<Topic> of(Violation violation) {
        Violated it = violation.violated();
        // Code that halts or throws says why only in its own words.
        boolean hasOnlyWords =
                it.code().isEmpty() || it.thrown() != null || it.property().equals(Halted.PROPERTY);
        String failure = it.property() + " " + (hasOnlyWords ? it.story() : it.code());
        return Stream.of(values())
                .filter(topic -> topic.failures.matcher(failure).find())
                .toList();
    }
}

package dev.seaworthy.checker;

import static dev.seaworthy.checker.IsolationLevel.READ_COMMITTED;
import static dev.seaworthy.checker.IsolationLevel.SERIALIZABLE;
import static dev.seaworthy.checker.IsolationLevel.SNAPSHOT_ISOLATION;
import static dev.seaworthy.checker.IsolationLevel.STRICT_SERIALIZABLE;

import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/** The names of all anomalies, with their meanings. */
@ApiStatus.Internal
public enum AnomalyKind {
    INTERNAL("internal inconsistency", READ_COMMITTED, "A transaction did not see its own writes."),
    GARBAGE_READ("garbage read", READ_COMMITTED, "A read returned a value that no operation wrote."),
    FUTURE_READ("future read", READ_COMMITTED, "A transaction read a value that it wrote only later."),
    DUPLICATE_ELEMENT("duplicate element", READ_COMMITTED, "A read has an element twice that was added once."),
    INCOMPATIBLE_ORDER("incompatible order", READ_COMMITTED, "The reads of a list fit no single order of its appends."),
    G1A("G1a (aborted read)", READ_COMMITTED, "A read saw the effect of an operation that failed."),
    G1B("G1b (intermediate read)", READ_COMMITTED, "A transaction saw only a part of another's writes to one key."),
    G0("G0", READ_COMMITTED, "Transactions have overwritten each other's writes, in a cycle."),
    G1C("G1c", READ_COMMITTED, "Transactions have read or overwritten each other's writes, in a cycle."),
    NON_REPEATABLE_READ(
            "non-repeatable read", SNAPSHOT_ISOLATION, "A transaction read a key twice, and saw another's change."),
    LOST_UPDATE(
            "P4 (lost update)",
            SNAPSHOT_ISOLATION,
            "Two transactions read the same version of a key, and both changed it."),
    G_SINGLE("G-single", SNAPSHOT_ISOLATION, "A transaction missed a write of another that must have come before it."),
    G_NONADJACENT(
            "G-nonadjacent",
            SNAPSHOT_ISOLATION,
            "Transactions have seen the writes of others in contradictory orders, as in a long fork."),
    G2_ITEM("G2-item", SERIALIZABLE, "Transactions have missed each other's writes, as in a write skew."),
    NO_VERSION_ORDER(
            "no order of versions",
            null,
            "The reads do not show which write came first, but each order leads to a forbidden cycle."),
    LOST_ELEMENT("lost element", "An element that was certainly added is missing later."),
    STALE_READ("stale read", "An operation saw an outdated state."),
    INCOMPATIBLE_READS("incompatible reads", "Each of two reads has an element that the other lacks."),
    EARLY_READ("element read before its add", "A read completed before the add of one of its elements was invoked."),
    UNEXPECTED_ELEMENT("unexpected element", "A read has an element that was not added."),
    REORDERED_ADDS("adds seen out of order", "A read has an element, but lacks one whose add had completed before."),
    OUT_OF_BOUNDS("read out of bounds", "No selection of the changes so far adds up to the number that was read."),
    WRONG_TOTAL("wrong total", "The balances add up to another total, so money has appeared or disappeared."),
    OVERDRAFT("overdraft", "A read saw a negative balance."),
    DUPLICATE_DELIVERY("duplicate delivery", "A value that was enqueued once was dequeued twice."),
    DUPLICATE_ID("duplicate id", "Two operations have received the same id.");

    /** Ends the name of a cycle that needs the order of a session. */
    public static final String PROCESS = "-process";

    /** Ends the name of a cycle that needs real time. */
    public static final String REALTIME = "-realtime";

    public final String word;

    /** The weakest level that forbids it; null if that varies. */
    public final IsolationLevel violates;

    private final String meaning;

    AnomalyKind(String word, IsolationLevel violates, String meaning) {
        this.word = word;
        this.violates = violates;
        this.meaning = meaning;
    }

    AnomalyKind(String word, String meaning) {
        this(word, STRICT_SERIALIZABLE, meaning);
    }

    /** An anomaly of this kind that is no cycle. */
    public Anomaly of(String sentence, Operation... operations) {
        return Anomaly.of(word, sentence, operations);
    }

    /** See {@link Anomaly#meaning}. */
    static Optional<String> meaningOf(String name) {
        for (AnomalyKind kind : values()) {
            if (name.equals(kind.word)) {
                return Optional.of(kind.meaning);
            } else if (name.equals(kind.word + PROCESS)) {
                return Optional.of(kind.meaning + " The cycle needs the order in which a process ran them.");
            } else if (name.equals(kind.word + REALTIME)) {
                return Optional.of(kind.meaning + " The cycle needs the order in which they ran in real time.");
            }
        }
        return Optional.empty();
    }

    /** The kind of a cycle with these dependencies. */
    public static AnomalyKind ofCycle(List<Dependency.Kind> kinds) {
        int antiDependencies = 0;
        boolean adjacent = false;
        for (int i = 0; i < kinds.size(); i++) {
            antiDependencies += kinds.get(i) == Dependency.Kind.RW ? 1 : 0;
            adjacent |= kinds.get(i) == Dependency.Kind.RW && kinds.get((i + 1) % kinds.size()) == Dependency.Kind.RW;
        }
        if (antiDependencies == 0) {
            return kinds.contains(Dependency.Kind.WR) ? G1C : G0;
        }
        return antiDependencies == 1 ? G_SINGLE : adjacent ? G2_ITEM : G_NONADJACENT;
    }
}

package dev.seaworthy.sim.schedule;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One thing that happens to a node. What the node writes in response is synced within the move, unless the move is late
 * or the node's disk is already behind.
 *
 * @param node the node, from 1; 0 for {@link Kind#ELAPSE}, which happens to all
 * @param others the sender of a message, the target of a transfer, or the voters of a change; otherwise empty
 * @param message the content of the message that arrives; otherwise empty
 * @param late whether the node's disk falls behind with this move
 */
public record Move(int node, Kind kind, List<Integer> others, String message, boolean late) {
    /** The shortest election timeout passes on all nodes, which ends leases and the promises that they rely on. */
    public static final Move ELAPSE = of(0, Kind.ELAPSE);

    private static final String LATE = "; syncs late";
    private static final Pattern FORM =
            Pattern.compile("n([1-9]) ([a-z ]+?)((?: n[1-9]){0,9})(?:: ([\\w ,/@]+))?(" + LATE + ")?");

    /** What happens. */
    public enum Kind {
        RECEIVE("gets from"),
        ELECTION_TIMEOUT("times out"),
        HEARTBEAT("sends heartbeats"),
        STEP_DOWN("misses its quorum"),
        PROPOSE("takes a proposal"),
        READ("takes a read"),
        CHANGE("changes the voters to"),
        TRANSFER("transfers to"),
        TRANSFER_TIMEOUT("gives up its transfer"),
        SNAPSHOT("takes a snapshot"),
        SYNC("syncs a batch"),
        SYNC_SNAPSHOT("syncs the received snapshot"),
        CRASH("crashes and restarts"),
        ELAPSE("leases run out");

        private final String words;

        Kind(String words) {
            this.words = words;
        }
    }

    public Move {
        others = List.copyOf(others);
    }

    /** A move that concerns no other node. */
    public static Move of(int node, Kind kind) {
        return new Move(node, kind, List.of(), "", false);
    }

    /** The same move with a disk that falls behind, or does not. */
    public Move withLate(boolean isLate) {
        return new Move(node, kind, others, message, isLate);
    }

    /**
     * Reads what {@link #toString} writes.
     *
     * @throws IllegalArgumentException if the text is not a move
     */
    public static Move parse(String text) {
        if (text.equals(Kind.ELAPSE.words)) {
            return ELAPSE;
        }
        Matcher form = FORM.matcher(text);
        for (Kind kind : Kind.values()) {
            if (form.matches() && kind.words.equals(form.group(2))) {
                List<Integer> others = form.group(3)
                        .chars()
                        .filter(Character::isDigit)
                        .mapToObj(digit -> digit - '0')
                        .toList();
                String message = form.group(4) == null ? "" : form.group(4);
                Move move = new Move(Integer.parseInt(form.group(1)), kind, others, message, form.group(5) != null);
                if (move.isWhole()) {
                    return move;
                }
            }
        }
        throw new IllegalArgumentException(
                "expected a move such as 'n1 times out' or 'n2 gets from n1: MESSAGE', found '" + text + "'");
    }

    private boolean isWhole() {
        return switch (kind) {
            case RECEIVE -> others.size() == 1 && !message.isEmpty();
            case TRANSFER -> others.size() == 1 && message.isEmpty();
            case CHANGE -> !others.isEmpty() && message.isEmpty();
            case ELAPSE -> false;
            default -> others.isEmpty() && message.isEmpty();
        };
    }

    /** The move as a schedule's file has it. */
    @Override
    public String toString() {
        return (node == 0 ? "" : "n" + node + " ")
                + kind.words
                + others.stream().map(other -> " n" + other).collect(Collectors.joining())
                + (message.isEmpty() ? "" : ": " + message)
                + (late ? LATE : "");
    }
}

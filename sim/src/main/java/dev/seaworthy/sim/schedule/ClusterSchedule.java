package dev.seaworthy.sim.schedule;

import java.util.List;

/**
 * What happens to a cluster that starts with empty disks, in order and without times. A message that no move delivers
 * is lost. The constructor throws {@link IllegalArgumentException} if a move names a node that the cluster lacks.
 *
 * @param expect the property and the code of the violation that it ends in; empty if none is expected
 */
public record ClusterSchedule(ClusterShape shape, List<Move> moves, String expect) {
    /** The most moves in a schedule. */
    public static final int MOVES_MAX = 1000;

    public ClusterSchedule {
        moves = List.copyOf(moves);
        ClusterShape.requireBetween("the number of moves", moves.size(), 0, MOVES_MAX);
        for (Move move : moves) {
            if (!move.equals(Move.ELAPSE)) {
                String where = "'" + move + "'";
                shape.requireNodes(where, List.of(move.node()));
                shape.requireNodes(where, move.others());
            }
        }
    }
}

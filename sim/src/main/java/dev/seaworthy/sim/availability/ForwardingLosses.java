package dev.seaworthy.sim.availability;

import java.util.ArrayList;
import java.util.List;

/** The forwarding frames that the network has lost. Each costs a follower one more attempt. Not thread safe. */
public final class ForwardingLosses {
    private record Loss(long nanos, int from, int to) {}

    private final List<Loss> losses = new ArrayList<>();

    public void add(long nanos, int from, int to) {
        losses.add(new Loss(nanos, from, to));
    }

    /** How many were lost between two nodes, in either direction. */
    public int countSince(long nanos, long one, long other) {
        int count = 0;
        for (int i = losses.size() - 1; i >= 0 && losses.get(i).nanos() >= nanos; i--) {
            Loss loss = losses.get(i);
            if (loss.from() == one && loss.to() == other || loss.from() == other && loss.to() == one) {
                count++;
            }
        }
        return count;
    }
}

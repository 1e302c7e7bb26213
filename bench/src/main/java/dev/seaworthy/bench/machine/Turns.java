package dev.seaworthy.bench.machine;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Measures systems alternately, so that a slow minute of the machine affects all of them. */
public final class Turns {
    /** One run of a system. */
    public interface Measurement<S, R> {
        R run(S system) throws IOException, InterruptedException;
    }

    private Turns() {}

    /** Returns the runs of each system. */
    public static <S, R> List<List<R>> take(int turns, List<S> systems, Measurement<S, R> measurement)
            throws IOException, InterruptedException {
        List<List<R>> runs = new ArrayList<>();
        systems.forEach(system -> runs.add(new ArrayList<>()));
        for (int turn = 0; turn < turns; turn++) {
            for (int i = 0; i < systems.size(); i++) {
                runs.get(i).add(measurement.run(systems.get(i)));
            }
        }
        return runs;
    }
}

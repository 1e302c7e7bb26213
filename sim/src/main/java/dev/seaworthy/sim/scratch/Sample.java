package dev.seaworthy.sim.scratch;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;

/**
 * Calls of a state machine, and how any JVM can create it.
 *
 * @param source the class of a {@link MachineSource}
 * @param argument for that
 */
record Sample(String source, String argument, List<ScratchMachine.Input> inputs) implements Serializable {
    /** The effects of each call on a new instance, up to the first that throws. */
    List<List<String>> run(ClassLoader loader, Runnable progress) throws Exception {
        MachineSource machines = loader.loadClass(source)
                .asSubclass(MachineSource.class)
                .getConstructor()
                .newInstance();
        return ScratchMachine.with(machines.find(argument, loader), machine -> {
            List<List<String>> effects = new ArrayList<>();
            try {
                for (ScratchMachine.Input input : inputs) {
                    progress.run();
                    machine.call(input);
                    effects.add(machine.effects());
                }
            } catch (Exception e) {
                effects.add(List.of("threw " + e.getClass().getName()));
            }
            return effects;
        });
    }
}

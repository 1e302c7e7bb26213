package dev.seaworthy.sim.scratch;

import dev.seaworthy.engine.core.Probes;
import java.lang.reflect.Constructor;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Finds a user's state machine from a text, in any JVM. An implementation is public, as is its empty constructor. */
public interface MachineSource {
    ScratchMachine.Factory find(String argument, ClassLoader loader) throws Exception;

    /** Takes the name of a class whose constructors need at most the directory and the probes. */
    final class ByConstructor implements MachineSource {
        @Override
        public ScratchMachine.Factory find(String argument, ClassLoader loader) throws Exception {
            List<Constructor<?>> all = List.of(loader.loadClass(argument).getDeclaredConstructors());
            // If the test may have used another constructor, this one could open the data of production.
            if (!all.stream()
                    .flatMap(it -> Stream.of(it.getParameterTypes()))
                    .allMatch(List.of(Path.class, Probes.class)::contains)) {
                throw new NoSuchMethodException(argument + " has a constructor with other parameters");
            }
            Constructor<?> constructor = Collections.max(all, Comparator.comparingInt(Constructor::getParameterCount));
            if (!constructor.trySetAccessible()) {
                throw new IllegalAccessException(argument + " is in a module that is not open");
            }
            return directory -> constructor.newInstance(Stream.of(constructor.getParameterTypes())
                    .map(it -> it == Path.class ? directory : Probes.NONE)
                    .toArray());
        }
    }
}

package dev.seaworthy.junit;

import dev.seaworthy.sim.scratch.MachineSource;
import dev.seaworthy.sim.scratch.ScratchMachine;
import dev.seaworthy.sim.testing.SeededSimulation;
import dev.seaworthy.sim.testing.SimulationRunner;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Finds a state machine by calling its test method up to {@link Trial#run}, without JUnit. Internal: public only for
 * the simulator's second JVM.
 */
@ApiStatus.Internal
public final class TestMethodSource implements MachineSource {
    /** Ends the method. */
    private static final class FoundError extends Error {
        private static final long serialVersionUID = 1L;
    }

    /** Creates the source, which has no state. */
    public TestMethodSource() {}

    /** @param argument the class, the method, and the number of its call of {@code run} from 1, separated by '#' */
    @Override
    public ScratchMachine.Factory find(String argument, ClassLoader loader) throws Exception {
        String[] names = argument.split("#", -1);
        Class<?> test = loader.loadClass(names[0]);
        Method method =
                ReflectionSupport.findMethod(test, names[1], Trial.class).orElseThrow();
        // One extension is that of SimulationTest.
        if (needsJunit(test)
                || AnnotationSupport.findRepeatableAnnotations(method, ExtendWith.class)
                                .size()
                        > 1) {
            throw new IllegalStateException(test.getSimpleName()
                    + " has lifecycle methods, extensions or annotated fields, and the state"
                    + " machine's constructor needs arguments: move the test to a class without those");
        }
        List<SeededSimulation> simulations = new ArrayList<>();
        Trial trial = Trial.passingTo(simulation -> {
            simulations.add(simulation);
            if (simulations.size() == Integer.parseInt(names[2])) {
                throw new FoundError();
            }
        });
        try {
            ReflectionSupport.invokeMethod(method, ReflectionSupport.newInstance(test), trial);
        } catch (FoundError found) {
            return SimulationRunner.of(simulations.get(simulations.size() - 1)).machines();
        }
        throw new IllegalStateException(names[1] + " did not run its simulation");
    }

    /** Without its fixtures, the method could harm other files than those that it means. */
    private static boolean needsJunit(Class<?> test) {
        return !AnnotationSupport.findRepeatableAnnotations(test, ExtendWith.class)
                        .isEmpty()
                || !ReflectionSupport.findFields(
                                test, it -> it.getAnnotations().length > 0, HierarchyTraversalMode.TOP_DOWN)
                        .isEmpty()
                || Stream.of(BeforeAll.class, BeforeEach.class, AfterEach.class, AfterAll.class)
                        .anyMatch(
                                it -> !AnnotationSupport.findAnnotatedMethods(test, it, HierarchyTraversalMode.TOP_DOWN)
                                        .isEmpty());
    }
}

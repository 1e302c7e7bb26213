package dev.seaworthy.junit.typed;

import dev.seaworthy.sim.scratch.MachineSource;
import dev.seaworthy.sim.scratch.ScratchMachine;
import dev.seaworthy.sim.scratch.ScratchMachine.Input;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Transaction;
import dev.seaworthy.typed.codec.Reflection;
import dev.seaworthy.typed.runtime.Definition;
import java.io.Serializable;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Calls of a service, and how another JVM can define that service. The function that creates the rules cannot be sent
 * there, because it may capture any object of a test.
 *
 * @param rules the name of their class
 * @param origin the class and the argument of a {@link MachineSource}; empty if there is none
 * @param effects the schema, and then the effects of each input, in the test's JVM
 */
record ServiceSample(Class<?> type, String rules, List<String> origin, List<Input> inputs, List<List<String>> effects)
        implements Serializable {
    static ServiceSample of(Definition definition, List<String> origin, List<Input> inputs, Runnable progress)
            throws Exception {
        return new ServiceSample(
                definition.contract().type(),
                definition.rulesClass().getName(),
                origin,
                inputs,
                effectsOf(definition, inputs, progress));
    }

    /** Empty unless the test method or the constructor gives a service that behaves like that of the test. */
    Optional<Definition> define(ClassLoader loader) {
        return ifAsInTheTest(() -> byOrigin(loader)).or(() -> ifAsInTheTest(() -> byConstructor(type, loader)));
    }

    private Optional<Definition> ifAsInTheTest(Callable<Definition> source) {
        try {
            Definition definition = source.call();
            return definition != null && effectsOf(definition, inputs, () -> {}).equals(effects)
                    ? Optional.of(definition)
                    : Optional.empty();
        } catch (Exception | AssertionError | LinkageError lacksAFixture) {
            return Optional.empty();
        }
    }

    private Definition byOrigin(ClassLoader loader) throws Exception {
        if (origin.isEmpty()) {
            return null;
        }
        MachineSource source =
                (MachineSource) loader.loadClass(origin.get(0)).getConstructor().newInstance();
        return ((CheckedMachine) source.find(origin.get(1), loader).create(null)).definition();
    }

    private <S> Definition byConstructor(Class<S> service, ClassLoader loader) throws ClassNotFoundException {
        Constructor<?>[] all = loader.loadClass(rules).getDeclaredConstructors();
        // If the test may have used another constructor, this one could connect to production.
        if (all.length > 1 || !List.of(Transaction.class).containsAll(List.of(all[0].getParameterTypes()))) {
            return null;
        }
        Constructor<?> only = Reflection.accessible(all[0]);
        return ServiceSimulation.definitionOf(Service.of(
                service,
                tx -> service.cast(Reflection.call(() -> only.newInstance(
                        Collections.nCopies(only.getParameterCount(), tx).toArray())))));
    }

    private static List<List<String>> effectsOf(Definition definition, List<Input> inputs, Runnable progress)
            throws Exception {
        CheckedMachine empty = CheckedMachine.unchecked(definition);
        return ScratchMachine.with(directory -> empty, machine -> {
            List<List<String>> effects = new ArrayList<>();
            effects.add(List.of(empty.stampSchema(empty.version())));
            for (Input input : inputs) {
                progress.run();
                machine.call(input);
                effects.add(machine.effects());
            }
            return effects;
        });
    }
}

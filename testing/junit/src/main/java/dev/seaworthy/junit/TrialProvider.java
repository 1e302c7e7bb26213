package dev.seaworthy.junit;

import dev.seaworthy.sim.testing.SimulationRunner;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;

/** Splits a {@link SimulationTest} into its trials: first the stored scenarios, then the seeds. */
final class TrialProvider implements TestTemplateInvocationContextProvider {
    /** The configuration parameter for the number of seeds of every test. */
    static final String SEEDS = "seaworthy.seeds";

    /** The configuration parameter for the first seed of every test: a number, or {@code random}. */
    static final String FROM = "seaworthy.from";

    private static final System.Logger LOG = System.getLogger(SimulationTest.class.getName());
    private static final long RANDOM_SEEDS = 1_000_000_000_000L;

    /** The configuration parameter for the folder of scenarios. */
    static final String SCENARIOS = "seaworthy.scenarios";

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return AnnotationSupport.isAnnotated(context.getTestMethod(), SimulationTest.class);
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        Method method = context.getRequiredTestMethod();
        if (method.getParameterCount() != 1 || method.getParameterTypes()[0] != Trial.class) {
            throw new ExtensionConfigurationException(
                    method + " is a @SimulationTest and therefore needs one parameter, of type Trial");
        }
        SimulationTest test =
                AnnotationSupport.findAnnotation(method, SimulationTest.class).orElseThrow();
        long seeds = number(context, SEEDS).orElse(test.seeds());
        if (seeds < 1 || test.chunk() < 1) {
            throw new ExtensionConfigurationException(
                    method + " needs at least one seed, in chunks of at least one, not " + seeds + " in chunks of "
                            + test.chunk());
        }
        Path path = Path.of(context.getConfigurationParameter(SCENARIOS).orElse(test.folder()));
        String name = context.getRequiredTestClass().getSimpleName() + "." + method.getName();
        ScenarioFolder folder = new ScenarioFolder(path, name);
        long first = firstSeed(context, name).orElse(test.from());
        long last = first + seeds - 1;
        long breakAt = number(context, SimulationRunner.BREAK_AT).orElse(0L);
        if (breakAt > 0 && folder.saved().isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    SimulationRunner.BREAK_AT + " applies to saved scenarios, and " + name + " has none in " + path);
        }
        Trial.Sequence sequence = new Trial.Sequence(
                folder,
                test.shrinkTries(),
                last,
                breakAt,
                context.getRequiredTestClass().getName() + "#" + method.getName());
        Stream<Trial> saved = folder.saved().stream().map(file -> Trial.ofSaved(sequence, file));
        Stream<Trial> fresh = LongStream.iterate(first, from -> from <= last, from -> from + test.chunk())
                .mapToObj(from -> Trial.ofSeeds(sequence, from, Math.min(last, from + test.chunk() - 1)));
        return Stream.concat(saved, fresh).map(Invocation::new);
    }

    private static Optional<Long> firstSeed(ExtensionContext context, String test) {
        if (!context.getConfigurationParameter(FROM).map(String::strip).equals(Optional.of("random"))) {
            return number(context, FROM);
        }
        long first = ThreadLocalRandom.current().nextLong(1, RANDOM_SEEDS);
        LOG.log(System.Logger.Level.INFO, test + " runs new seeds; -D" + FROM + "=" + first + " repeats them");
        return Optional.of(first);
    }

    private static Optional<Long> number(ExtensionContext context, String parameter) {
        return context.getConfigurationParameter(parameter).map(text -> {
            try {
                return Long.valueOf(text.strip());
            } catch (NumberFormatException e) {
                throw new ExtensionConfigurationException(
                        parameter + " is '" + text + "', expected a whole number"
                                + (parameter.equals(FROM) ? " or 'random'" : ""),
                        e);
            }
        });
    }

    /** One call of the method. */
    private record Invocation(Trial trial)
            implements TestTemplateInvocationContext, ParameterResolver, AfterTestExecutionCallback {
        @Override
        public String getDisplayName(int invocationIndex) {
            return trial.name();
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(this);
        }

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == Trial.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return trial;
        }

        @Override
        public void afterTestExecution(ExtensionContext context) {
            if (!trial.hasRun() && context.getExecutionException().isEmpty()) {
                throw new ExtensionConfigurationException(
                        context.getRequiredTestMethod() + " has tested nothing: pass its simulation to Trial.run");
            }
            if (!trial.callbacksNeverRun().isEmpty()) {
                context.publishReportEntry("callbacks never run", String.join(", ", trial.callbacksNeverRun()));
            }
        }
    }
}

package dev.seaworthy.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a simulation test: a void method whose only parameter is a {@link Trial}, which it gives a simulation to run.
 *
 * <pre>{@code
 * @SimulationTest(seeds = 500)
 * void theCounterKeepsCount(Trial trial) {
 *     trial.run(Simulation.of(CounterMachine::new).workload(…).model(Models.counter()));
 * }
 * }</pre>
 *
 * <p>The method is called once for each of its scenario files in {@link #folder}, and then once for each {@link #chunk}
 * of seeds. If a seed fails, the test reports the broken property and the story of the run, shrinks the scenario, and
 * writes it to the folder as {@code Class.method-SEED.json}. From then on that file is replayed first, until it is
 * deleted. The seeds after the first failure are skipped.
 *
 * <p>If the state machine's constructor needs arguments, the check in other JVMs also calls the method up to
 * {@link Trial#run}, on a new instance: there, and after a difference once more in this JVM. It does not if the class
 * has lifecycle methods, extensions or annotated fields.
 *
 * <p>JUnit configuration parameters override the annotation of every test: {@code seaworthy.seeds}, the number of
 * seeds; {@code seaworthy.from}, the first one or {@code random}; and {@code seaworthy.scenarios}, the folder.
 * {@code seaworthy.breakAt} names the event of a saved scenario at which a debugger can stop.
 */
@Documented
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@ExtendWith(TrialProvider.class)
public @interface SimulationTest {
    /** How many seeds to run, at least one. */
    long seeds() default 100;

    /** The first seed. */
    long from() default 1;

    /** How many seeds form one test in the report, at least one. */
    long chunk() default 100;

    /** The folder for the scenarios of failures, relative to the working directory of the tests. */
    String folder() default "src/test/scenarios";

    /** How many runs may be spent on shrinking a failure; 0 disables shrinking. */
    long shrinkTries() default 2_000;
}

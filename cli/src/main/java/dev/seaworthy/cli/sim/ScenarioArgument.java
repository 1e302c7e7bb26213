package dev.seaworthy.cli.sim;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.sim.report.ReportPage;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioFormatException;
import dev.seaworthy.sim.scenario.ScenarioJson;
import dev.seaworthy.sim.schedule.ClusterSchedule;
import dev.seaworthy.sim.schedule.ScheduleJson;
import dev.seaworthy.sim.testing.Simulation;
import dev.seaworthy.sweep.SweepStep;
import java.io.IOException;
import java.nio.charset.MalformedInputException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** A run to look at: a seed, with the portfolio it picks its scenario from, or a scenario in a file or a report. */
final class ScenarioArgument {
    @Parameters(
            paramLabel = "SEED|FILE",
            description =
                    "A seed, a scenario as printed by 'seaworthy scenario SEED', a schedule from 'seaworthy explore',"
                            + " or an HTML report of a run.")
    private String what;

    @Mixin
    private PortfolioOptions options;

    /** The content of the file, which is read once because it may be a pipe. */
    private String text;

    /**
     * The scenario.
     *
     * @throws BadInputException if there is none
     * @throws ParameterException if the options do not fit together
     */
    Scenario scenario(CommandContext context, CommandLine command) {
        if (isSeed()) {
            return context.simulator().scenario(Long.parseLong(what), options.portfolio(command));
        }
        options.requireNone(command, "a scenario defines its own nodes and faults");
        return read(Path.of(what), command);
    }

    /**
     * The schedule, if the argument is a file that holds one.
     *
     * @throws BadInputException if the file cannot be read, or its schedule is malformed
     */
    Optional<ClusterSchedule> schedule(CommandLine command) {
        if (isSeed()) {
            return Optional.empty();
        }
        options.requireNone(command, "a scenario defines its own nodes and faults");
        try {
            return Optional.of(json(Path.of(what)))
                    .filter(ScheduleJson::isSchedule)
                    .map(ScheduleJson::read);
        } catch (IllegalArgumentException malformed) {
            throw new BadInputException(what + ": " + malformed.getMessage(), malformed);
        }
    }

    /** The step of a sweep, if the argument is one. */
    Optional<SweepStep> sweepStep(CommandLine command) {
        Optional<SweepStep> step = SweepStep.parse(what);
        step.ifPresent(it -> options.requireNone(command, "a step of a sweep has no scenario"));
        return step;
    }

    boolean isSeed() {
        return what.matches("\\d{1,18}");
    }

    private Scenario read(Path file, CommandLine command) {
        try {
            Scenario scenario = ScenarioJson.read(json(file), file.toString(), command.getErr()::println);
            if (scenario.profile().startsWith(Simulation.OWN)) {
                throw new BadInputException(
                        file + " is a scenario for another state machine, and this command only has the key-value "
                                + "store: run the test that saved it, or call "
                                + "Simulation.replay(ScenarioJson.read(path)) in a program");
            }
            return scenario;
        } catch (ScenarioFormatException malformed) {
            throw new BadInputException(malformed.getMessage(), malformed);
        }
    }

    private String json(Path file) {
        try {
            text = text == null ? Files.readString(file) : text;
            return ReportPage.scenarioIn(text).orElse(text);
        } catch (NoSuchFileException missing) {
            throw new BadInputException("'" + file + "' is neither a seed nor a file", missing);
        } catch (MalformedInputException binary) {
            throw new BadInputException(file + ": expected a scenario in JSON, found no UTF-8 text", binary);
        } catch (IOException failure) {
            throw new BadInputException("cannot read " + file + ": " + failure.getMessage(), failure);
        }
    }

    /** How it was given. */
    String asArguments() {
        return what + options.asArguments();
    }
}

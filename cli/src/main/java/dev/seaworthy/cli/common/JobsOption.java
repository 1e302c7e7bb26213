package dev.seaworthy.cli.common;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The option that sets how many threads a command uses. */
public final class JobsOption {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(names = "--jobs", paramLabel = "J", description = "Number of threads; default: one per core.")
    private Integer jobs;

    /** @throws ParameterException if the number is not positive */
    public int threads(CommandContext context) {
        if (jobs != null && jobs < 1) {
            throw new ParameterException(command.commandLine(), "--jobs must be at least 1, not " + jobs);
        }
        return jobs == null ? context.cores() : jobs;
    }
}

package dev.seaworthy.cli.disk;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.CommandContext;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options by which the disks of a run stand on real directories. */
public final class StorageOption {
    private static final String LEVELDB = "leveldb";
    private static final String SIMULATED = "simulated";

    @Option(
            names = "--storage",
            paramLabel = "KIND",
            description = "simulated (default), or leveldb: every simulated disk is also a real LevelDB "
                    + "directory, and a crash leaves it as a power failure could."
                    + " Scenarios with hosts always use simulated disks.")
    private String storage;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "With --storage leveldb: the folder in which to create the directories; default: a "
                    + "temporary one. They are removed, except those of failed runs.")
    private Path data;

    /**
     * What to run scenarios in.
     *
     * @throws BadInputException if there is no place for directories
     * @throws ParameterException if the options make no sense
     */
    public RunStorage open(CommandContext context, CommandLine command) {
        if (storage != null && !storage.equals(LEVELDB) && !storage.equals(SIMULATED)) {
            throw new ParameterException(
                    command, "--storage must be " + SIMULATED + " or " + LEVELDB + ", not '" + storage + "'");
        }
        if (!LEVELDB.equals(storage)) {
            if (data != null) {
                throw new ParameterException(command, "--data needs --storage " + LEVELDB);
            }
            return new RunStorage(context.simulator(), null);
        }
        try {
            LevelDbSimulator simulator = data == null ? LevelDbSimulator.temporary() : LevelDbSimulator.in(data);
            return new RunStorage(simulator, simulator);
        } catch (IOException failure) {
            throw new BadInputException(
                    "cannot create directories for disks in " + (data == null ? "a temporary place" : data) + ": "
                            + failure.getMessage() + "; name an empty directory, or a new one, with --data",
                    failure);
        }
    }

    /** Whether the option was specified. */
    public boolean isGiven() {
        return storage != null || data != null;
    }

    /** How it was given, but for the place, with a space before it; empty if it was not. */
    public String asArguments() {
        return LEVELDB.equals(storage) ? " --storage " + LEVELDB : "";
    }
}

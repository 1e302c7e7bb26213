package dev.seaworthy.cli.zoo;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.sim.campaign.CrashViolation;
import dev.seaworthy.sim.campaign.Runs;
import dev.seaworthy.sim.explore.CoreExplorer;
import dev.seaworthy.sim.schedule.Explorer;
import dev.seaworthy.zoo.PatchedBuild;
import dev.seaworthy.zoo.PatchedClassLoader;
import dev.seaworthy.zoo.PatchedRunner;
import dev.seaworthy.zoo.ZooFolder;
import dev.seaworthy.zoo.ZooPatch;
import dev.seaworthy.zoo.ZooPatchException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import picocli.CommandLine.Option;

/** Which engine runs: this one, or one with a bug of the zoo. */
public final class ZooOption {
    @Option(
            names = "--zoo",
            paramLabel = "NAME",
            description = "Use an engine with this bug of the zoo, given by name, number or file name.")
    private String bug;

    /** The bug, as it was named; null for none. */
    public String bug() {
        return bug;
    }

    /** How it was given. */
    public String asArguments() {
        return bug == null ? "" : " --zoo " + bug;
    }

    /**
     * Where scenarios run.
     *
     * @throws BadInputException if there is no such bug, or its patch is of no use
     */
    public Runs runs(CommandContext context) {
        return build(context)
                .map(build -> (Runs) new PatchedRunner(build))
                .orElse((scenario, trace) -> CrashViolation.orViolation(context.simulator(), scenario, trace));
    }

    /**
     * Where schedules run.
     *
     * @throws BadInputException if there is no such bug, or its patch is of no use
     */
    public Explorer explorer(CommandContext context) {
        return build(context)
                .map(build -> ServiceLoader.load(Explorer.class, new PatchedClassLoader(build.classes()))
                        .findFirst()
                        .orElseThrow())
                .orElseGet(CoreExplorer::new);
    }

    /**
     * The modules with the bug in them; nothing where none was named.
     *
     * @throws BadInputException if there is no such bug, or its patch is of no use
     */
    public Optional<PatchedBuild> build(CommandContext context) {
        if (bug == null) {
            return Optional.empty();
        }
        Path home = context.requireHome();
        try {
            for (ZooPatch patch : ZooFolder.patches(home.resolve(ZooFolder.PATCHES))) {
                if (ZooFolder.isCalled(patch, bug)) {
                    return Optional.of(PatchedBuild.of(patch, home));
                }
            }
        } catch (IOException failure) {
            throw new BadInputException("there is no folder of patches at " + home.resolve(ZooFolder.PATCHES), failure);
        } catch (ZooPatchException unusable) {
            throw new BadInputException(unusable.getMessage(), unusable);
        }
        throw new BadInputException("there is no bug '" + bug + "' in " + home.resolve(ZooFolder.PATCHES));
    }

    /**
     * The patches in a folder that have these names; all of them if no name is given.
     *
     * @throws BadInputException if a name is unknown, or the folder has no valid patches
     */
    public static List<ZooPatch> select(Path folder, List<String> names) {
        try {
            return ZooFolder.select(folder, names);
        } catch (ZooPatchException invalid) {
            throw new BadInputException(invalid.getMessage(), invalid);
        }
    }
}

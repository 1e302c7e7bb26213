package dev.seaworthy.zoo;

import dev.seaworthy.sim.scenario.FailureSignature;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioFormatException;
import dev.seaworthy.sim.scenario.ScenarioJson;
import dev.seaworthy.sweep.SweepStep;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A folder with a {@link Reproducer} for each patch: a scenario in {@code NNN-name.json}, or else a step of a sweep and
 * the code of its failure, a line each, in {@code NNN-name.sweep}. Thread safe for different patches.
 */
public record ZooCorpus(Path folder) {
    private static final String JSON = "json";
    private static final String SWEEP = "sweep";

    /** The corpus of the checkout in {@code home}. */
    public static ZooCorpus of(Path home) {
        return new ZooCorpus(home.resolve("sim/src/test/resources/corpus"));
    }

    /** The file for the reproducer of a patch, whether or not it exists. */
    public Path fileOf(ZooPatch patch) {
        return fileOf(patch, Files.exists(fileOf(patch, SWEEP)) ? SWEEP : JSON);
    }

    private Path fileOf(ZooPatch patch, String suffix) {
        String name = patch.file().getFileName().toString();
        return folder.resolve(name.replaceFirst("patch$", suffix));
    }

    /**
     * The reproducer of a patch; empty if none is recorded.
     *
     * @throws ZooPatchException if its file is malformed or cannot be read
     */
    public Optional<Reproducer> read(ZooPatch patch) throws ZooPatchException {
        Path file = fileOf(patch);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        String remedy = "; correct the file, or delete it and run ./seaworthy zoo --record";
        if (file.equals(fileOf(patch, SWEEP))) {
            return Optional.of(readStep(file, remedy));
        }
        Scenario reproducer;
        try {
            reproducer = ScenarioJson.read(file);
        } catch (ScenarioFormatException | UncheckedIOException malformed) {
            throw new ZooPatchException(malformed.getMessage() + remedy, malformed);
        }
        if (reproducer.expect() == null) {
            throw new ZooPatchException(file + ": the field 'expect' is missing" + remedy);
        }
        return Optional.of(Reproducer.of(reproducer));
    }

    private static Reproducer readStep(Path file, String remedy) throws ZooPatchException {
        List<String> lines;
        try {
            lines = Files.readAllLines(file);
        } catch (IOException failure) {
            throw new ZooPatchException("cannot read " + file + ": " + failure + remedy, failure);
        }
        Optional<SweepStep> step = lines.size() == 2 ? SweepStep.parse(lines.get(0)) : Optional.empty();
        if (step.isEmpty()) {
            throw new ZooPatchException(file + ": expected a step of a sweep and its failure, a line each" + remedy);
        }
        return new Reproducer(null, step.get(), new FailureSignature(SweepStep.PROPERTY, lines.get(1)));
    }

    /**
     * Records the reproducer of a patch, in place of an earlier one.
     *
     * @throws ZooPatchException if the file cannot be written
     */
    public void write(ZooPatch patch, Reproducer reproducer) throws ZooPatchException {
        boolean isStep = reproducer.step() != null;
        try {
            Files.writeString(
                    fileOf(patch, isStep ? SWEEP : JSON),
                    isStep
                            ? reproducer.step() + "\n" + reproducer.expect().culprit() + "\n"
                            : ScenarioJson.write(reproducer.scenario()));
            Files.deleteIfExists(fileOf(patch, isStep ? JSON : SWEEP));
        } catch (IOException failure) {
            throw new ZooPatchException("cannot write to " + fileOf(patch) + ": " + failure, failure);
        }
    }
}

package dev.seaworthy.zoo;

import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioFormatException;
import dev.seaworthy.sim.scenario.ScenarioJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A folder with a {@link Scenario} for each patch, {@code NNN-name.json}. Thread safe for different patches. */
public record ZooCorpus(Path folder) {

    /** The corpus of the checkout in {@code home}. */
    public static ZooCorpus of(Path home) {
        return new ZooCorpus(home.resolve("sim/src/test/resources/corpus"));
    }

    /** The file for the reproducer of a patch, whether or not it exists. */
    public Path fileOf(ZooPatch patch) {
        String name = patch.file().getFileName().toString();
        return folder.resolve(name.replaceFirst("patch$", "json"));
    }

    /**
     * The reproducer of a patch; empty if none is recorded.
     *
     * @throws ZooPatchException if its file is malformed or cannot be read
     */
    public Optional<Scenario> read(ZooPatch patch) throws ZooPatchException {
        Path file = fileOf(patch);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        String remedy = "; correct the file, or delete it and run ./seaworthy zoo --record";
        Scenario reproducer;
        try {
            reproducer = ScenarioJson.read(file);
        } catch (ScenarioFormatException | UncheckedIOException malformed) {
            throw new ZooPatchException(malformed.getMessage() + remedy, malformed);
        }
        if (reproducer.expect() == null) {
            throw new ZooPatchException(file + ": the field 'expect' is missing" + remedy);
        }
        return Optional.of(reproducer);
    }

    /**
     * Records the reproducer of a patch, in place of an earlier one.
     *
     * @throws ZooPatchException if the file cannot be written
     */
    public void write(ZooPatch patch, Scenario reproducer) throws ZooPatchException {
        try {
            Files.writeString(fileOf(patch), ScenarioJson.write(reproducer));
        } catch (IOException failure) {
            throw new ZooPatchException("cannot write to " + fileOf(patch) + ": " + failure, failure);
        }
    }
}

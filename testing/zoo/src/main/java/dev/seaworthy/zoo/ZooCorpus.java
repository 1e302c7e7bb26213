package dev.seaworthy.zoo;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.seaworthy.sim.scenario.ScenarioFormatException;
import dev.seaworthy.sim.scenario.ScenarioJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A folder with a {@link Reproducer} for each patch: the scenario {@code NNN-name.json}, or {@code NNN-name.seed} for a
 * bug that needs many groups. Thread safe for different patches.
 */
public record ZooCorpus(Path folder) {
    private static final ObjectMapper MAPPER =
            new ObjectMapper().enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES);

    /** The corpus of the checkout in {@code home}. */
    public static ZooCorpus of(Path home) {
        return new ZooCorpus(home.resolve("sim/src/test/resources/corpus"));
    }

    /** The file for the reproducer of a patch, whether or not it exists. */
    public Path fileOf(ZooPatch patch) {
        String name = patch.file().getFileName().toString();
        return folder.resolve(name.replaceFirst("patch$", patch.needsGroups() ? "seed" : "json"));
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
        Reproducer reproducer;
        try {
            reproducer = patch.needsGroups()
                    ? MAPPER.readValue(file.toFile(), Reproducer.OfGroupSeed.class)
                    : new Reproducer.OfScenario(ScenarioJson.read(file));
        } catch (ScenarioFormatException | UncheckedIOException malformed) {
            throw new ZooPatchException(malformed.getMessage() + remedy, malformed);
        } catch (IOException malformed) {
            throw new ZooPatchException(
                    file + ": cannot read a JSON object with 'seed' and 'expect'" + remedy, malformed);
        }
        if (reproducer == null || reproducer.expect() == null) {
            throw new ZooPatchException(file + ": the field 'expect' is missing" + remedy);
        }
        return Optional.of(reproducer);
    }

    /**
     * Records the reproducer of a patch, in place of an earlier one.
     *
     * @throws ZooPatchException if the file cannot be written
     */
    public void write(ZooPatch patch, Reproducer reproducer) throws ZooPatchException {
        try {
            Files.writeString(
                    fileOf(patch),
                    reproducer instanceof Reproducer.OfScenario single
                            ? ScenarioJson.write(single.scenario())
                            : MAPPER.writeValueAsString(reproducer) + "\n");
        } catch (IOException failure) {
            throw new ZooPatchException("cannot write to " + fileOf(patch) + ": " + failure, failure);
        }
    }
}

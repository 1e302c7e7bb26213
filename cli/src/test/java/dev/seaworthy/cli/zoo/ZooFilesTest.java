package dev.seaworthy.cli.zoo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.zoo.PatchableSources;
import dev.seaworthy.zoo.ZooCorpus;
import dev.seaworthy.zoo.ZooFolder;
import dev.seaworthy.zoo.ZooPatch;
import dev.seaworthy.zoo.ZooPatchException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The checks of the zoo's files that need no compiler, and so are part of the fast tests. */
class ZooFilesTest {
    private static final Path HOME = Path.of(System.getProperty("seaworthy.home"));
    private static final ZooCorpus CORPUS = ZooCorpus.of(HOME);
    private static final List<ZooPatch> PATCHES = ZooOption.select(HOME.resolve(ZooFolder.PATCHES), List.of());

    @Test
    void everyPatchHasAHeaderAndApplies() throws IOException, ZooPatchException {
        PatchableSources sources = new PatchableSources(HOME);
        List<ZooPatch> missed = ZooFolder.patches(HOME.resolve("testing/zoo/missed"));
        for (ZooPatch patch : Stream.concat(PATCHES.stream(), missed.stream()).toList()) {
            assertEquals(
                    patch.name() + ".patch",
                    patch.file().getFileName().toString().substring(4));
            for (String value : List.of(patch.breaks(), patch.source(), patch.shows())) {
                assertNotEquals(ZooPatch.UNSPECIFIED, value, patch.file() + " lacks a line of its header");
            }
            assertFalse(patch.apply(sources).isEmpty());
        }
    }

    @Test
    void everyPatchHasAReproducer() throws ZooPatchException {
        for (ZooPatch patch : PATCHES) {
            assertTrue(CORPUS.read(patch).isPresent(), "run ./seaworthy zoo --record --only " + patch.name());
        }
    }

    @Test
    void everyFileOfTheCorpusBelongsToAPatch() throws IOException {
        List<Path> expected = PATCHES.stream().map(CORPUS::fileOf).toList();
        try (Stream<Path> files = Files.list(CORPUS.folder())) {
            assertEquals(
                    List.of(), files.filter(file -> !expected.contains(file)).toList());
        }
    }
}

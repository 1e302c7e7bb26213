package dev.seaworthy.cli.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DuplicateFinderTest {
    @TempDir
    Path home;

    private Optional<DuplicateFinder.Duplicate> find(long[] digests) throws IOException {
        // So small that files are divided again.
        try (DuplicateFinder finder = new DuplicateFinder(Files.createTempDirectory(home, "parts"), 20)) {
            for (int i = 0; i < digests.length; i++) {
                finder.add(digests[i], i + 1);
            }
            return finder.find();
        }
    }

    @Test
    void findsTheFirstRepetitionAmongMoreDigestsThanItsMemoryHolds() throws IOException {
        long[] digests = new SplittableRandom(1).longs(1_000).toArray();
        assertEquals(Optional.empty(), find(digests));
        Arrays.fill(digests, 900, 1_000, digests[0]);
        digests[700] = digests[40];
        assertEquals(Optional.of(new DuplicateFinder.Duplicate(41, 701)), find(digests));
    }
}

package dev.seaworthy.storage.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.durable.Manifest.Item;
import dev.seaworthy.engine.durable.NoSpaceException;
import dev.seaworthy.storage.thread.SpaceBudget;
import dev.seaworthy.storage.thread.StorageLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateDirectoryTest {
    private static final List<Item> OLD = List.of(new Item("old", 3));
    private static final List<Item> NEW =
            List.of(new Item("d", Item.DIRECTORY), new Item("d/new", 2), new Item("empty", 0));

    @TempDir
    Path home;

    private static StateDirectory withIncoming(Path root) throws IOException {
        StateDirectory files = new StateDirectory(root);
        files.recover();
        Files.writeString(files.current().resolve("old"), "old");
        files.allocate(files.incoming(), NEW);
        files.write(files.incoming().resolve("d/new"), 1, new byte[] {7});
        return files;
    }

    @Test
    void nextProcessGetsTheScrubPositionUnlessItsFileIsDamaged() throws IOException {
        new StateDirectory(home).saveScrubPosition(new byte[] {1});
        new StateDirectory(home).saveScrubPosition(new byte[] {2, 3});
        StateDirectory next = new StateDirectory(home);
        next.recover();
        assertArrayEquals(new byte[] {2, 3}, next.scrubPosition());

        byte[] stored = Files.readAllBytes(home.resolve("scrub"));
        for (int length = 0; length < stored.length; length++) {
            Files.write(home.resolve("scrub"), Arrays.copyOf(stored, length));
            assertArrayEquals(new byte[0], next.scrubPosition());
        }
        next.saveScrubPosition(new byte[] {4});
        next.saveScrubPosition(new byte[0]);
        assertArrayEquals(new byte[0], next.scrubPosition());
    }

    @Test
    void installationThatEndsAtAnyStepLeavesTheOldStateOrTheNewOne() throws IOException {
        List<List<Item>> outcomes = new ArrayList<>();
        for (int step = 0; step < 7; step++) {
            Path root = home.resolve("state-" + step);
            StateDirectory files = withIncoming(root);
            int[] left = {step};
            StateDirectory failing = new StateDirectory(root, path -> {
                if (left[0]-- == 0) {
                    throw new IOException("killed");
                }
            });
            assertThrows(IOException.class, failing::install);
            files.recover();
            outcomes.add(files.list(files.current()));
        }
        assertEquals(List.of(OLD, OLD, OLD, OLD, NEW, NEW, NEW), outcomes);
    }

    @Test
    void resumedFetchKeepsContentAndRemovesWhatTheCheckpointLacks() throws IOException {
        StateDirectory files = withIncoming(home);
        Path kept = files.incoming().resolve("d/new");
        files.write(kept, 2, new byte[] {8});
        Files.delete(files.incoming().resolve("empty"));
        Files.createDirectories(files.incoming().resolve("empty/stale"));
        files.allocate(files.incoming(), NEW);
        assertEquals(NEW, files.list(files.incoming()));
        assertArrayEquals(new byte[] {7}, files.read(kept, 1, 10));
    }

    @Test
    void namesCannotLeaveTheCheckpoint() {
        for (String name : List.of("", "/etc", "../log", "a/../../log", "..\\log")) {
            assertThrows(IllegalArgumentException.class, () -> new Item(name, 0), name);
        }
    }

    @Test
    void installedCheckpointIsNotCountedTwice() throws IOException {
        StateDirectory files = withIncoming(home);
        SpaceBudget budget = new SpaceBudget(() -> 1L << 29, StorageLimits.DEFAULT);
        files.useBudget(budget);
        files.reserveIncoming(2);

        files.install();

        assertEquals(1L << 29, budget.usableBytes());
    }

    @Test
    void lackOfSpaceNamesTheDatabaseThatWasSetAside() throws IOException {
        StateDirectory files = withIncoming(home);
        Path damaged = files.installOverDamaged();
        files.useBudget(new SpaceBudget(() -> 1, StorageLimits.DEFAULT));

        String advice = assertThrows(NoSpaceException.class, () -> files.reserveIncoming(1 << 20))
                .getMessage();

        assertTrue(advice.contains("or delete " + damaged), advice);
    }

    @Test
    void copyMakesAHealthyDiskFullOnlyIfItMay() throws IOException {
        StateDirectory files = withIncoming(home);
        files.useBudget(new SpaceBudget(() -> StorageLimits.DEFAULT.fullBytes() + 1, StorageLimits.DEFAULT));

        assertThrows(NoSpaceException.class, () -> files.reserveCopy(files.checkpoint(1), false));
        files.reserveCopy(files.checkpoint(1), true);
    }
}

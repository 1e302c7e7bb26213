package dev.seaworthy.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.formation.FormationState;
import dev.seaworthy.engine.formation.Promise;
import dev.seaworthy.storage.directory.FormationDirectory;
import dev.seaworthy.storage.files.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FormationDirectoryTest {
    private static final Member SELF = new Member(1, 11);
    private static final Promise PROMISE = new Promise(-5, List.of(SELF, new Member(2, 22)));
    private static final FormationState PROMISED = new FormationState(11, Optional.of(PROMISE));
    private static final StoreIdentity IDENTITY = new StoreIdentity(PROMISE.clusterId(), SELF);

    @TempDir
    Path data;

    private static void format(Path path) {
        DataDirectory.init(path, IDENTITY, PROMISE.configuration(), LogStoreKind.SEGMENTS);
    }

    private void store(FormationState state) {
        try (FormationDirectory directory = FormationDirectory.open(data)) {
            directory.write(state);
        }
    }

    private Optional<FormationState> read() {
        try (FormationDirectory directory = FormationDirectory.open(data)) {
            return directory.read();
        }
    }

    private void complete() {
        try (FormationDirectory directory = FormationDirectory.open(data)) {
            directory.complete(FormationDirectoryTest::format);
        }
    }

    @Test
    void stateSurvivesARestart() {
        assertEquals(Optional.empty(), read());
        for (FormationState state : List.of(new FormationState(11, Optional.empty()), PROMISED)) {
            store(state);
            assertEquals(Optional.of(state), read());
        }
    }

    @Test
    void everyChangedByteOfTheStateIsDetected() throws IOException {
        store(PROMISED);
        Path file = data.resolve("formation/state");
        byte[] content = Files.readAllBytes(file);
        for (int i = 0; i < content.length; i++) {
            byte[] damaged = content.clone();
            damaged[i] ^= 1;
            Files.write(file, damaged);
            assertThrows(StoreException.class, this::read, "byte " + i);
        }
    }

    @Test
    void theRootOfAFileSystemBecomesADataDirectory() throws IOException {
        Files.createDirectory(data.resolve("lost+found"));
        store(PROMISED);
        complete();
        assertFalse(FormationDirectory.isUnformed(data));
        assertFalse(Files.exists(data.resolve("formation")));
        DataDirectory.open(data, IDENTITY).close();
    }

    @Test
    void aCompletionThatWasInterruptedBeforeTheIdentityIsRepeated() throws IOException {
        format(data);
        Files.delete(data.resolve("identity"));
        Files.createDirectories(data.resolve("formation/data/snapshots"));
        store(PROMISED);
        String message = assertThrows(StoreException.class, () -> DataDirectory.identityOf(data))
                .getMessage();
        assertTrue(message.contains("has not formed yet"), message);
        assertEquals(Optional.of(PROMISED), read());
        complete();
        DataDirectory.open(data, IDENTITY).close();
    }

    @Test
    void aMemberThatHasRunAndLostFilesIsNotFormattedAgain() throws IOException {
        store(PROMISED);
        byte[] state = Files.readAllBytes(data.resolve("formation/state"));
        complete();
        // As after a crash just before the state is deleted.
        Files.write(Files.createDirectory(data.resolve("formation")).resolve("state"), state);
        assertFalse(FormationDirectory.isUnformed(data));
        DataDirectory.open(data, IDENTITY).close();
        Files.delete(data.resolve("identity"));
        assertFalse(FormationDirectory.isUnformed(data));
        assertThrows(StoreException.class, () -> FormationDirectory.open(data));
    }

    @Test
    void otherFilesAreLeftAlone() throws IOException {
        Files.createDirectory(data.resolve("log"));
        assertThrows(StoreException.class, () -> FormationDirectory.open(data));
        Files.createDirectory(data.resolve("formation"));
        assertThrows(StoreException.class, this::read);
    }

    @Test
    void oneProcessAtATimeUsesTheDirectoryAndDiscardingEmptiesIt() throws IOException {
        try (FormationDirectory directory = FormationDirectory.open(data)) {
            assertThrows(DirectoryInUseException.class, () -> FormationDirectory.open(data));
            directory.write(new FormationState(11, Optional.empty()));
            directory.discard();
        }
        assertTrue(Directories.isEmpty(data));
    }

    @Test
    void anInterruptedCompletionWithoutAPromiseIsRepeated() throws IOException {
        FormationState joining = new FormationState(11, Optional.empty());
        format(data);
        Files.move(
                data.resolve("identity"),
                Files.createDirectories(data.resolve("formation/data")).resolve("identity"));
        store(joining);
        assertEquals(Optional.of(joining), read());
        try (FormationDirectory directory = FormationDirectory.open(data)) {
            assertThrows(
                    IllegalStateException.class,
                    () -> directory.complete(staged -> {
                        throw new IllegalStateException("interrupted again");
                    }));
        }
        assertEquals(Optional.of(joining), read());
        complete();
        DataDirectory.open(data, IDENTITY).close();
    }

    @Test
    void discardingAnInterruptedJoinLeavesNoMovedFile() throws IOException {
        store(new FormationState(11, Optional.empty()));
        format(data.resolve("formation/data"));
        Files.move(data.resolve("formation/data/segments"), data.resolve("segments"));
        try (FormationDirectory directory = FormationDirectory.open(data)) {
            directory.discard();
        }
        assertTrue(Directories.isEmpty(data));
    }
}

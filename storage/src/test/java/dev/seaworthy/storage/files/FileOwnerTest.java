package dev.seaworthy.storage.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A data directory on a file system of its own has a {@code lost+found}, which only root may enter. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
class FileOwnerTest {
    @TempDir
    private Path data;

    @Test
    void lostAndFoundIsNeitherEnteredNorChowned() throws IOException {
        Path log = Files.createFile(Files.createDirectory(data.resolve("log")).resolve("1"));
        Path lost = Files.createDirectory(data.resolve("lost+found"));
        Files.setPosixFilePermissions(lost, Set.of());
        FileOwner self = FileOwner.of(data);

        self.give(data);

        assumeTrue(self.user().getName().equals("root"), "only root can give files away");
        UserPrincipal node =
                data.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("65534");
        new FileOwner(node, self.group()).give(data);
        assertEquals(node, Files.getOwner(log));
        assertEquals(self.user(), Files.getOwner(lost));
    }
}

package dev.seaworthy.node.transport;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the file of a private key. */
final class KeyFile {
    private static final Logger LOG = LoggerFactory.getLogger(KeyFile.class);

    private KeyFile() {}

    /** Warns if every account of this machine may read or replace the key. */
    static void warnIfOpen(Path file) {
        Set<PosixFilePermission> granted;
        try {
            granted = Files.getPosixFilePermissions(file);
        } catch (IOException | UnsupportedOperationException unavailable) {
            return;
        }
        if (granted.contains(PosixFilePermission.OTHERS_READ) || granted.contains(PosixFilePermission.OTHERS_WRITE)) {
            LOG.warn(
                    "every account of this machine can {} the private key in {}: run chmod o= {}",
                    granted.contains(PosixFilePermission.OTHERS_READ) ? "read" : "replace",
                    file,
                    file);
        }
    }
}

package dev.seaworthy.cli.common;

import dev.seaworthy.storage.files.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The folders and files that commands create for what they write, and remove afterwards. */
public final class Folders {
    private Folders() {}

    /**
     * Creates a folder, if there is none.
     *
     * @throws BadInputException if that is impossible
     */
    public static void create(Path folder) {
        try {
            Files.createDirectories(folder);
        } catch (IOException failure) {
            throw new BadInputException(
                    "cannot create the folder " + folder + ": the name is taken, or the parent folder is not writable",
                    failure);
        }
    }

    /**
     * Writes a text file, in place of an earlier one.
     *
     * @throws BadInputException if that is impossible
     */
    public static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException failure) {
            throw new BadInputException("cannot write " + file + ": " + failure.getMessage(), failure);
        }
    }

    /** Removes a folder and what is in it; what cannot be removed stays. */
    public static void remove(Path folder) {
        try {
            Directories.delete(folder);
        } catch (IOException e) {
            // A folder for temporary files is left to the system.
        }
    }
}

package dev.seaworthy.cli.etcdflags;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/** The password with which the start script of Bitnami's image creates the user root. It is no flag of etcd. */
public final class RootPassword {
    static final String VARIABLE = "ETCD_ROOT_PASSWORD";
    static final String FILE_VARIABLE = VARIABLE + "_FILE";

    /** bcrypt ignores what comes after these. */
    private static final int BYTES_MAX = 72;

    private final Setting setting;

    RootPassword(Setting setting) {
        this.setting = setting;
    }

    /** The name of the variable. */
    public String origin() {
        return setting.origin();
    }

    /** @throws dev.seaworthy.cli.common.BadInputException if the password cannot be read or is invalid */
    public String read() {
        String password = origin().equals(FILE_VARIABLE) ? readFile() : setting.text();
        int bytes = password.getBytes(StandardCharsets.UTF_8).length;
        if (bytes == 0 || bytes > BYTES_MAX) {
            throw setting.error("a password has 1 to " + BYTES_MAX + " bytes");
        }
        return password;
    }

    private String readFile() {
        try {
            return Files.readString(Path.of(setting.text())).replaceFirst("[\\r\\n]+\\z", "");
        } catch (IOException | InvalidPathException e) {
            throw setting.error("the file cannot be read: " + e);
        }
    }
}

package dev.seaworthy.cli.check;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Recognizes files that are often mistaken for a history, after reading them has failed. Stateless. */
final class ForeignFormats {
    private static final int HEAD_BYTES = 4096;

    private record Format(Pattern head, String advice) {
        Format(String head, String advice) {
            this(Pattern.compile(head, Pattern.DOTALL), advice);
        }
    }

    private static final List<Format> FORMATS = List.of(
            new Format("JEPSEN", "Jepsen's binary store: give the history.edn beside it"),
            new Format("PK\\x03\\x04", "a zip archive: extract the history first"),
            new Format("\\x28\\xB5\\x2F\\xFD|\\xFD7zXZ|BZh\\d", "compressed, but not with gzip: decompress it first"),
            new Format("(\\x00[^\\x00]){4}|([^\\x00]\\x00){4}", "UTF-16 without a byte order mark: save it as UTF-8"),
            new Format("(?!.*:process ).*:valid\\? ", "the results of a Jepsen test: give the history.edn beside it"),
            new Format(
                    "(?=.*\"ClientId\")(?=.*\"Input\")",
                    "a list of Porcupine's operations, as in etcd's robustness reports, which this command cannot"
                            + " read: write each as two events with process, type, f and value"),
            new Format("(?i)\\s*<(!doctype html|html)", "a web page, such as a timeline: give the history.edn"));

    private ForeignFormats() {}

    /** A further sentence for the error; empty if the format is unknown. */
    static String adviceOn(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return "";
        }
        try (InputStream in = Files.newInputStream(file)) {
            String head = new String(in.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1);
            return FORMATS.stream()
                    .filter(it -> it.head().matcher(head).lookingAt())
                    .findFirst()
                    .map(it -> ". This file seems to be " + it.advice())
                    .orElse("");
        }
    }
}

package dev.seaworthy.checker.edn;

import dev.seaworthy.checker.History;
import dev.seaworthy.checker.HistoryFormatException;
import dev.seaworthy.checker.Model;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.ZipException;

/**
 * Reads histories in the formats written by Jepsen and related tools, as described in the package documentation. The
 * format is detected from the content, never from the file name. The text is UTF-8 or UTF-16, and may be compressed
 * with gzip. UTF-8 is read as a stream and not kept. Stateless.
 *
 * <p>A file that has only the completions of its transactions is refused, because a check of it would ignore real time.
 * {@code seaworthy check} accepts such a file for the isolation levels that need no real time.
 */
public final class EdnHistoryReader {
    private EdnHistoryReader() {}

    /**
     * Reads the history in a file.
     *
     * @throws IOException if the file cannot be read
     * @throws HistoryFormatException if it is not a history
     */
    public static History read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return read(file.toString(), in);
        }
    }

    /**
     * Reads the history in a file, and checks that the model accepts every operation.
     *
     * @throws IOException if the file cannot be read
     * @throws HistoryFormatException if it is not a history, or the model objects to one of its operations
     */
    public static History read(Path file, Model<?> model) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return read(file.toString(), in, Optional.of(model), Optional.empty(), Optional.empty());
        }
    }

    /**
     * Reads the history in a stream. Reads the stream to its end and does not close it.
     *
     * @param source the name of the text in error messages
     * @throws IOException if the stream cannot be read
     * @throws HistoryFormatException if it is not a history
     */
    public static History read(String source, InputStream in) throws IOException {
        return read(source, in, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /**
     * The same, and fills in an empty timeline, whose members are not part of the supported API. Also accepts
     * transactions without invocations, and then returns a history {@linkplain History#withoutRealTime without real
     * time}.
     */
    public static History read(String source, InputStream in, Timeline timeline) throws IOException {
        return read(source, in, Optional.empty(), Optional.empty(), Optional.of(timeline));
    }

    /**
     * Reads the history in a file together with everything else the file says, so that it can be written again. For a
     * log, only the history is kept.
     *
     * @throws IOException if the file cannot be read
     * @throws HistoryFormatException if it is not a history
     */
    public static HistoryFile readWhole(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            ExtraFields extras = new ExtraFields();
            return new HistoryFile(
                    read(file.toString(), in, Optional.empty(), Optional.of(extras), Optional.empty()), extras);
        }
    }

    /**
     * Reads the history in a text.
     *
     * @param source the name of the text in error messages
     * @throws HistoryFormatException if it is not a history
     */
    public static History parse(String source, String text) {
        return parse(source, text, Optional.empty());
    }

    /**
     * Reads the history in a text, and checks that the model accepts every operation.
     *
     * @param source the name of the text in error messages
     * @throws HistoryFormatException if it is not a history, or the model objects to one of its operations
     */
    public static History parse(String source, String text, Model<?> model) {
        return parse(source, text, Optional.of(model));
    }

    /**
     * Reads one value in EDN, such as {@code 5} or {@code {0 100}}, in the form that it would have in a history.
     *
     * @param source the name of the text in error messages
     * @return null for nil
     * @throws HistoryFormatException if it is not one value
     */
    public static Object parseValue(String source, String text) {
        InputStream in = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
        ByteSource bytes = new ByteSource(source, in);
        EdnScanner scanner = new EdnScanner(bytes);
        Object value = scanner.value();
        HistoryAssembler.refuseUnreadable(value, bytes);
        if (scanner.next() != ByteSource.END) {
            throw scanner.expected("only one value");
        }
        return value;
    }

    private static History parse(String source, String text, Optional<Model<?>> model) {
        InputStream in = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
        try {
            return read(source, in, model, Optional.empty(), Optional.empty());
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private static History read(
            String name,
            InputStream in,
            Optional<Model<?>> model,
            Optional<ExtraFields> extras,
            Optional<Timeline> timeline)
            throws IOException {
        try {
            return readText(name, in, model, extras, timeline);
        } catch (EOFException incomplete) {
            throw new HistoryFormatException(name, 1, 1, "expected more gzip data, found the end");
        } catch (ZipException damaged) {
            throw new HistoryFormatException(name, 1, 1, "expected valid gzip data: " + damaged.getMessage());
        }
    }

    private static History readText(
            String name,
            InputStream in,
            Optional<Model<?>> model,
            Optional<ExtraFields> extras,
            Optional<Timeline> timeline)
            throws IOException {
        try {
            ByteSource source = new ByteSource(name, Encoding.toUtf8(name, in));
            HistoryAssembler assembler = new HistoryAssembler(source, model, timeline.orElseGet(Timeline::new));
            EdnScanner scanner = new EdnScanner(source);
            int first = scanner.next();
            if (first == ByteSource.END) {
                throw scanner.expected("an operation");
            }
            // Some logs begin their lines with a time or a thread name in brackets.
            boolean isEdn = "{[(#^".indexOf(first) >= 0 && !(first == '[' && isWord(source.peekSecond()));
            if (isEdn) {
                new EdnEvents(scanner, assembler, extras).readAll();
            } else {
                new LogLines(source, assembler).readAll();
            }
            if (timeline.isEmpty()) {
                assembler.requireInvocations();
            }
            return assembler.history();
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }

    private static boolean isWord(int next) {
        return next >= '0' && next <= '9' || next >= 'a' && next <= 'z' || next >= 'A' && next <= 'Z';
    }
}

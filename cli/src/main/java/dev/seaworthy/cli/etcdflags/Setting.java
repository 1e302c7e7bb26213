package dev.seaworthy.cli.etcdflags;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.node.transport.PemText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The value of one of etcd's flags. The conversions throw {@link BadInputException}, naming the origin.
 *
 * @param origin the flag with its dashes, the variable, or the file with its line and key
 * @param text the value; null for a flag without one
 */
public record Setting(String origin, String text) {
    /** Whether it comes from the command line. */
    boolean isFlag() {
        return origin.startsWith("--");
    }

    /** An error in this setting. */
    public BadInputException error(String problem) {
        return new BadInputException(origin + ": " + problem);
    }

    /** The value, converted by a function that throws {@link IllegalArgumentException} if it is invalid. */
    public <T> T as(Function<String, T> conversion) {
        if (text == null) {
            throw error("a value is required");
        }
        try {
            return conversion.apply(PemText.requirePath(text));
        } catch (NumberFormatException e) {
            throw new BadInputException(origin + ": expected a number, not \"" + text + "\"", e);
        } catch (IllegalArgumentException e) {
            throw new BadInputException(origin + ": " + e.getMessage(), e);
        }
    }

    /** The value as a boolean in Go's syntax; true for a flag without a value. */
    boolean asBoolean() {
        return switch (text == null ? "true" : text.toLowerCase(Locale.ROOT)) {
            case "true", "t", "1" -> true;
            case "false", "f", "0" -> false;
            default -> throw error("expected true or false, not \"" + text + "\"");
        };
    }

    /** The distinct items of a comma-separated list, at least one. Templates often leave a trailing comma. */
    <T> List<T> asList(Function<String, T> conversion) {
        List<T> items = as(all -> Stream.of(all.split(","))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .map(conversion)
                .distinct()
                .toList());
        if (items.isEmpty()) {
            throw error("the list is empty");
        }
        return items;
    }

    Path asReadableFile() {
        Path file = as(Path::of);
        if (!Files.isReadable(file)) {
            throw error((Files.exists(file) ? "cannot read " : "there is no file ") + file);
        }
        return file;
    }
}

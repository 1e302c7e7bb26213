package dev.seaworthy.typed.schema;

import dev.seaworthy.typed.codec.Schema;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the types of a schema. Stateless. */
public final class Types {
    private Types() {}

    /** A type on one line, such as <code>{id: Long, tags: Set&lt;String&gt;}</code>. */
    public static String notationOf(Schema schema, String path) {
        String type = nameOf(schema, path);
        Stream<String> children = schema.childrenOf(path).stream();
        return switch (type) {
            case "record" ->
                children.map(it -> it + ": " + notationOf(schema, path + "." + it))
                        .collect(Collectors.joining(", ", "{", "}"));
            case "sealed interface" ->
                children.map(it -> "{" + it + ": " + notationOf(schema, path + "." + it) + "}")
                        .collect(Collectors.joining(" | "));
            case "enum" -> String.join(" | ", constantsOf(schema, path));
            case "Optional", "List", "Set", "Map" ->
                children.map(it -> notationOf(schema, path + "." + it))
                        .collect(Collectors.joining(", ", type + "<", ">"));
            default -> type;
        };
    }

    /** The paths of a method's arguments, in their order. */
    public static List<String> argumentsOf(Schema schema, String method) {
        return Stream.iterate(1, number -> number + 1)
                .map(number -> method + ".argument" + number)
                .takeWhile(schema::has)
                .toList();
    }

    /** The type at a path, after any widening. */
    static String nameOf(Schema schema, String path) {
        return schema.has(path + ".(long)") ? "Long" : schema.typeOf(path);
    }

    /** The constants of an enum, in their declared order. */
    static List<String> constantsOf(Schema schema, String path) {
        return schema.childrenOf(path).stream()
                .sorted(Comparator.comparingInt(
                        it -> Integer.parseInt(schema.typeOf(path + "." + it).substring("constant ".length()))))
                .toList();
    }
}

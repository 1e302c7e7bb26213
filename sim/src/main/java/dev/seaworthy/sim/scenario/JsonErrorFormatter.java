package dev.seaworthy.sim.scenario;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.InputCoercionException;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.exc.InvalidFormatException;
import com.fasterxml.jackson.databind.exc.InvalidNullException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Describes a JSON error in terms of the scenario rather than of the parser. */
final class JsonErrorFormatter {
    private static final String MISSING = "Missing required creator property '";

    private static final String TRAILING = "Trailing token";

    /** The offending character or word, which the parser's messages quote first. */
    private static final Pattern QUOTED = Pattern.compile("'(?:'|[^'\\s]+)'");

    /** Words in the parser's messages, and what they mean for the author of a scenario. */
    private static final List<Map.Entry<String, String>> HINTS = List.of(
            Map.entry("comment", "JSON has no comments"),
            Map.entry("comma", "expected a comma before it"),
            Map.entry("colon", "expected a colon before it"),
            Map.entry("double-quote", "expected the name of a field in double quotes"),
            Map.entry("Leading zeroes", "a number has no leading zeros"),
            Map.entry("CTRL-CHAR", "control characters must be escaped"));

    private JsonErrorFormatter() {}

    static String describe(JsonProcessingException exception) {
        String where = exception instanceof JsonMappingException mapping ? path(mapping.getPath()) : "";
        return where + (where.isEmpty() ? "" : ": ") + what(exception);
    }

    /**
     * The position of the field or element that the error is about. The parser itself often detects the error later, at
     * the end of the enclosing object.
     */
    static JsonLocation place(JsonProcessingException exception, byte[] json, JsonMapper mapper) {
        if (!(exception instanceof JsonMappingException mapping)
                || exception.getOriginalMessage().startsWith(TRAILING)) {
            return exception.getLocation();
        }
        try (JsonParser parser = mapper.createParser(json)) {
            parser.nextToken();
            JsonLocation place = parser.currentTokenLocation();
            for (JsonMappingException.Reference reference : mapping.getPath()) {
                JsonLocation inside = stepInto(parser, reference);
                if (inside == null) {
                    // A missing field is reported at the object that lacks it.
                    return place;
                }
                place = inside;
            }
            return place;
        } catch (IOException e) {
            // The text is malformed before that position.
            return exception.getLocation();
        }
    }

    /**
     * Advances to the value of a field or element of the object or array that was just opened. Returns its position, or
     * null if there is no such field or element.
     */
    private static JsonLocation stepInto(JsonParser parser, JsonMappingException.Reference reference)
            throws IOException {
        for (int i = 0; ; i++) {
            JsonToken token = parser.nextToken();
            if (token == null || token.isStructEnd()) {
                return null;
            }
            JsonLocation place = parser.currentTokenLocation();
            if (token == JsonToken.FIELD_NAME) {
                String field = parser.currentName();
                parser.nextToken();
                if (field.equals(reference.getFieldName())) {
                    return place;
                }
            } else if (i == reference.getIndex()) {
                return place;
            }
            parser.skipChildren();
        }
    }

    private static String what(JsonProcessingException exception) {
        if (exception instanceof UnrecognizedPropertyException unknown) {
            return "unknown field, expected one of " + fields(unknown.getReferringClass());
        }
        if (exception instanceof InvalidNullException absent) {
            return "null, expected " + expected(absent.getTargetType());
        }
        if (exception instanceof ValueInstantiationException && exception.getCause() != null) {
            return exception.getCause().getMessage();
        }
        // Jackson has no exception types for these two errors.
        String message = exception.getOriginalMessage();
        if (message.startsWith(MISSING)) {
            return "the field is missing";
        }
        if (message.startsWith(TRAILING)) {
            return "nothing may follow the scenario";
        }
        Optional<String> syntax = syntaxError(exception);
        if (syntax.isPresent()) {
            return syntax.get();
        }
        if (exception instanceof InvalidFormatException format) {
            return "found '" + format.getValue() + "', expected " + expected(format.getTargetType());
        }
        if (exception instanceof MismatchedInputException mismatch && mismatch.getTargetType() != null) {
            return "expected " + expected(mismatch.getTargetType())
                    + (path(mismatch.getPath()).contains("Nanos")
                            ? ", or a duration in ns, us, ms or s, such as \"300ms\""
                            : "");
        }
        return "this is not a valid value here";
    }

    /**
     * Describes text that is not JSON. The parser's own messages name its settings and classes, on which a user cannot
     * act, so only known parts of them are used.
     */
    private static Optional<String> syntaxError(JsonProcessingException exception) {
        Throwable root = exception.getCause() instanceof JsonProcessingException inner ? inner : exception;
        if (root instanceof JsonEOFException) {
            return Optional.of("the text ends too early");
        }
        if (root instanceof StreamConstraintsException) {
            return Optional.of("a value is too long, or nested too deeply");
        }
        if (root instanceof InputCoercionException) {
            return Optional.of("the number is too large");
        }
        if (!(root instanceof JsonParseException parse)) {
            return Optional.empty();
        }
        String message = parse.getOriginalMessage();
        if (message.startsWith("Duplicate field")) {
            return message.lines().findFirst();
        }
        if (message.startsWith("Unexpected end-of-input")) {
            return Optional.of("the text ends too early");
        }
        Matcher quoted = QUOTED.matcher(message);
        String found = quoted.find() ? ": unexpected " + quoted.group() : "";
        String hint = HINTS.stream()
                .filter(known -> message.contains(known.getKey()))
                .map(known -> "; " + known.getValue())
                .findFirst()
                .orElse("");
        return Optional.of("this is not valid JSON" + found + hint);
    }

    private static String expected(Class<?> type) {
        if (type == long.class) {
            return "a whole number of 64 bits";
        }
        if (type == int.class) {
            return "a whole number of 32 bits";
        }
        if (type == boolean.class) {
            return "true or false";
        }
        if (type == String.class) {
            return "a string";
        }
        if (Collection.class.isAssignableFrom(type)) {
            return "an array";
        }
        if (type.isEnum()) {
            return "one of "
                    + Arrays.stream(type.getEnumConstants())
                            .map(Object::toString)
                            .collect(Collectors.joining(", "));
        }
        return type.isRecord() ? "an object with the fields " + fields(type) : "something else";
    }

    private static String fields(Class<?> type) {
        return Arrays.stream(type.getRecordComponents())
                .map(RecordComponent::getName)
                .collect(Collectors.joining(", "));
    }

    /** The path as in {@code faults[3].trigger.event}. */
    private static String path(List<JsonMappingException.Reference> references) {
        StringBuilder path = new StringBuilder();
        for (JsonMappingException.Reference reference : references) {
            if (reference.getFieldName() == null) {
                path.append('[').append(reference.getIndex()).append(']');
            } else {
                path.append(path.length() == 0 ? "" : ".").append(reference.getFieldName());
            }
        }
        return path.toString();
    }
}

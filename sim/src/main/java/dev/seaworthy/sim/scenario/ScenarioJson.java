package dev.seaworthy.sim.scenario;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.engine.core.InternalLimits;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.session.SessionLimits;
import dev.seaworthy.kv.mvcc.StoreLimits;
import dev.seaworthy.server.port.CompactionPolicy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads and writes scenarios as JSON, with the fields named and ordered as in the records, and one fault per line.
 * Reading is strict, so that a mistake in a handwritten scenario is reported rather than run: an unknown, missing or
 * duplicate field, a wrong type and an unknown value are errors. Only the fields that {@code docs/scenario.schema.json}
 * does not require may be absent; most have a default. A field with {@code Nanos} in its name also takes a duration
 * such as {@code "300ms"}.
 *
 * <p>Scenarios of older formats are read just as strictly and keep their meaning, except that all members run the
 * current release.
 *
 * <p>Thread-safe.
 */
public final class ScenarioJson {

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .annotationIntrospector(new Strictness())
            .defaultPropertyInclusion(
                    JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.ALWAYS))
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .build();

    private ScenarioJson() {}

    /** Makes every field required except the optional ones of scenarios and faults. */
    private static final class Strictness extends JacksonAnnotationIntrospector {
        private static final long serialVersionUID = 1L;

        @Override
        public Boolean hasRequiredMarker(AnnotatedMember member) {
            return !isOptional(member);
        }

        /** A number that is optional is 0 if it is absent, and absent if it is 0. */
        @Override
        public JsonInclude.Value findPropertyInclusion(Annotated annotated) {
            return isCommitDelay(annotated)
                    ? JsonInclude.Value.construct(JsonInclude.Include.NON_DEFAULT, JsonInclude.Include.ALWAYS)
                    : super.findPropertyInclusion(annotated);
        }

        @Override
        public JsonSetter.Value findSetterInfo(Annotated annotated) {
            if (isCommitDelay(annotated)) {
                return JsonSetter.Value.construct(Nulls.AS_EMPTY, Nulls.FAIL);
            }
            return isOptional(annotated)
                    ? JsonSetter.Value.empty()
                    : JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL);
        }

        private static boolean isListOf(Class<?> element, JavaType type) {
            return type.isCollectionLikeType() && type.getContentType().hasRawClass(element);
        }

        /** Whether it is the only number of the limits that older scenarios lack. */
        private static boolean isCommitDelay(Annotated annotated) {
            String name =
                    annotated instanceof AnnotatedParameter parameter && parameter.getDeclaringClass() == Limits.class
                            ? Limits.class.getRecordComponents()[parameter.getIndex()].getName()
                            : annotated.getName();
            return name.equals("commitDelayNanos");
        }

        private static boolean isOptional(Annotated annotated) {
            Class<?> type = annotated.getRawType();
            return isCommitDelay(annotated)
                    || type == PartitionShape.class
                    || type == Trigger.class
                    || type == FailureSignature.class
                    || type == SessionLimits.class
                    || type == ServerSpec.class
                    || type == InternalLimits.class
                    || type == StoreLimits.class
                    || type == CompactionPolicy.class
                    || type == ApplicationSpec.class
                    || type == StressSpec.class
                    || type == HostSpec.class
                    || type == StoreSpec.class
                    || type == Integer.class
                    || type == Long.class
                    || type == Boolean.class
                    || isListOf(Variation.class, annotated.getType())
                    || isListOf(RequestFeature.class, annotated.getType())
                    || isListOf(ClientStep.class, annotated.getType());
        }
    }

    /** The scenario as text that ends with a newline. */
    public static String write(Scenario scenario) {
        try {
            return MAPPER.writer(new OneLinePerElement()).writeValueAsString(scenario) + "\n";
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a scenario is plain data and can always be written", e);
        }
    }

    /**
     * Parses a scenario. A byte-order mark before it is ignored.
     *
     * @param source what to call the text in error messages, such as the file name
     * @throws ScenarioFormatException if the text is not a scenario that this code can run
     */
    public static Scenario read(String text, String source) {
        return read(text, source, _ -> {});
    }

    /** The same, and passes a sentence to {@code changes} if the scenario cannot keep its meaning. */
    public static Scenario read(String text, String source, Consumer<String> changes) {
        // From bytes, the parser skips a byte order mark.
        byte[] json = text.getBytes(StandardCharsets.UTF_8);
        try {
            int format = format(json, source);
            if (!(MAPPER.readTree(json) instanceof ObjectNode tree)) {
                // The parser names what was expected, but takes null for a value.
                return Optional.ofNullable(MAPPER.readValue(json, Scenario.class))
                        .orElseThrow(() -> exception(source, null, "null, expected an object", null));
            }
            if (ScenarioUpgrade.replaceOlderReleases(tree)) {
                changes.accept(source + " has members of releases before 0.6.0, which now run the current release");
            }
            if (format == Scenario.FORMAT) {
                ScenarioDefaults.complete(tree, MAPPER);
            } else {
                ScenarioUpgrade.upgrade(tree, format);
            }
            return MAPPER.readValue(tree.toString(), Scenario.class);
        } catch (JsonProcessingException e) {
            throw exception(source, JsonErrorFormatter.place(e, json, MAPPER), JsonErrorFormatter.describe(e), e);
        } catch (IOException e) {
            throw new UncheckedIOException("a string can always be read", e);
        }
    }

    /**
     * Writes a scenario to a file, replacing the file's contents.
     *
     * @throws UncheckedIOException if the file cannot be written
     */
    public static void write(Scenario scenario, Path file) {
        try {
            Files.writeString(file, write(scenario));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the scenario to " + file, e);
        }
    }

    /**
     * Reads a scenario from a file.
     *
     * @throws ScenarioFormatException if the file does not hold a scenario that this code can run
     * @throws UncheckedIOException if the file cannot be read as UTF-8
     */
    public static Scenario read(Path file) {
        String json;
        try {
            json = Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read a scenario from " + file, e);
        }
        return read(json, file.toString());
    }

    /**
     * Finds the format version before the scenario is parsed, because scenarios of other versions have other fields.
     * Text without a version is treated as the newest format.
     */
    private static int format(byte[] json, String source) throws IOException {
        try (JsonParser parser = MAPPER.createParser(json)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                return Scenario.FORMAT;
            }
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                String field = parser.currentName();
                JsonToken value = parser.nextToken();
                if (field.equals("format") && value == JsonToken.VALUE_NUMBER_INT) {
                    return known(parser, source);
                }
                parser.skipChildren();
            }
        }
        return Scenario.FORMAT;
    }

    private static int known(JsonParser parser, String source) throws IOException {
        for (int format = ScenarioUpgrade.OLDEST; format <= Scenario.FORMAT; format++) {
            if (parser.getText().equals(Integer.toString(format))) {
                return format;
            }
        }
        throw exception(
                source,
                parser.currentTokenLocation(),
                "format: this is a scenario of format " + parser.getText() + ", expected " + ScenarioUpgrade.OLDEST
                        + " to " + Scenario.FORMAT,
                null);
    }

    private static ScenarioFormatException exception(
            String source, JsonLocation location, String what, Throwable cause) {
        int line = location == null ? 1 : Math.max(1, location.getLineNr());
        int column = location == null ? 1 : Math.max(1, location.getColumnNr());
        return new ScenarioFormatException(source, line, column, what, cause);
    }
}

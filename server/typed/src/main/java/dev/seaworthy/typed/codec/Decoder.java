package dev.seaworthy.typed.codec;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;

/** Reads one JSON document as a version of the service would. Not thread safe. */
public final class Decoder {
    /** The version of a client, which reads all that it knows, and skips the components of newer versions. */
    public static final int ANY_VERSION = Integer.MAX_VALUE;

    /** Neither earlier documents nor an application's default limits may change what is accepted. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Encoder.BYTES_MAX)
                    .build())
            .build();

    private static final int NAME_LENGTH_MAX = 100;

    /** Reads a document, beginning at its first token. */
    public interface Content<T> {
        T readFrom(Decoder in) throws IOException;
    }

    /** Where a document comes from, which decides the forms that it may have besides that of the {@link Encoder}. */
    public enum Source {
        /** A row, which a person may have edited. */
        ROW,
        /** A call. Its sender may be JavaScript, which has rounded any decimal that it sends as a number. */
        CALL,
        /** A command that every replica runs, and that all releases must therefore read alike. */
        REPLICATED_COMMAND
    }

    private final JsonParser json;
    private final Source source;
    private final int version;
    private int depth;

    private Decoder(JsonParser json, int version, Source source) {
        this.source = source;
        this.json = json;
        this.version = version;
    }

    /** @param name for errors */
    public static <T> T decode(String name, byte[] bytes, int version, Content<T> content) {
        return decode(name, bytes, version, Source.ROW, content);
    }

    /** The same for another source. */
    public static <T> T decode(String name, byte[] bytes, int version, Source source, Content<T> content) {
        try (JsonParser json = parserOf(bytes)) {
            Decoder in = new Decoder(json, version, source).next();
            T value = content.readFrom(in);
            in.next().expect(null, "one JSON document");
            return value;
        } catch (InvalidValueException e) {
            throw e.in(name);
        } catch (IOException e) {
            throw new InvalidValueException("is not valid JSON, or has a number out of range").in(name);
        }
    }

    /** The string with which an array begins; empty if the bytes begin otherwise. Reads no further. */
    public static String firstStringOf(byte[] bytes) {
        // Names are nearly always plain ASCII, which needs no parser.
        int end = 2;
        while (end < bytes.length && bytes[end] > '"' && bytes[end] != '\\') {
            end++;
        }
        if (end < bytes.length && bytes[0] == '[' && bytes[1] == '"' && bytes[end] == '"') {
            return new String(bytes, 2, end - 2, StandardCharsets.US_ASCII);
        }
        try (JsonParser json = parserOf(bytes)) {
            return json.nextToken() == JsonToken.START_ARRAY && json.nextToken() == JsonToken.VALUE_STRING
                    ? json.getText()
                    : "";
        } catch (IOException e) {
            return "";
        }
    }

    /** What Jackson makes of invalid UTF-8 depends on its version, and on the names that it has seen before. */
    private static JsonParser parserOf(byte[] bytes) throws IOException {
        CharBuffer text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
        return JSON.createParser(text.array(), 0, text.limit());
    }

    /** Reads the value at the current token. */
    public Object read(String name, Codec codec) throws IOException {
        if (++depth > Encoder.DEPTH_MAX) {
            throw new LimitExceededException("the nesting of a value", Encoder.DEPTH_MAX, "levels");
        }
        try {
            return codec.read(this);
        } catch (InvalidValueException e) {
            throw e.in(name);
        } finally {
            depth--;
        }
    }

    /** Advances to the next token. */
    public Decoder next() throws IOException {
        json.nextToken();
        return this;
    }

    public boolean isAt(JsonToken token) {
        return json.currentToken() == token;
    }

    /** Returns the parser, if it is at this token. */
    public JsonParser expect(JsonToken token, String what) {
        if (!isAt(token)) {
            throw new InvalidValueException("must be " + what);
        }
        return json;
    }

    public String text() throws IOException {
        return expect(JsonToken.VALUE_STRING, "a string").getText();
    }

    public JsonParser integer() {
        return expect(JsonToken.VALUE_NUMBER_INT, "an integer");
    }

    public JsonParser json() {
        return json;
    }

    Source source() {
        return source;
    }

    public int version() {
        return version;
    }

    /**
     * The same error for a name that this code lacks and for one of a later version, so that old and new code agree.
     */
    public static InvalidValueException unknown(String kind, String name) {
        return new InvalidValueException(
                "has the unknown " + kind + " " + name.substring(0, Math.min(name.length(), NAME_LENGTH_MAX)));
    }
}

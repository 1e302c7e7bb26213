package dev.seaworthy.cli.service;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.TerminalEscaper;
import dev.seaworthy.typed.codec.Json;
import dev.seaworthy.typed.codec.LimitExceededException;
import java.io.CharConversionException;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Reads the items of an import. Besides JSON lines, it accepts what editors and {@code jq} make of them: other line
 * ends, blank lines, indentation, one array around all, a byte order mark, and UTF-16. Not thread safe.
 */
final class ImportFile implements AutoCloseable {
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private final Path file;
    private final JsonParser json;
    private Json trailer;

    /** @param line where it begins, from 1 */
    record Item(long line, Json json) {}

    ImportFile(Path file) throws IOException {
        this.file = file;
        json = JSON.createParser(file.toFile());
    }

    /** Null at the end of the file. */
    Item next() throws IOException {
        Item item = nextObject();
        while (item != null && item.json().text().startsWith("{\"" + FileIds.EXPORT_FIELD + "\":")) {
            trailer = item.json();
            item = nextObject();
        }
        return item;
    }

    /** The {@link FileIds#trailer} among the lines so far, which is no item; null if there was none. */
    Json trailer() {
        return trailer;
    }

    private Item nextObject() throws IOException {
        long line = 0;
        try {
            JsonToken token = json.nextToken();
            while (token == JsonToken.END_ARRAY
                    || token == JsonToken.START_ARRAY
                            && json.getParsingContext().getNestingDepth() == 1) {
                token = json.nextToken();
            }
            line = json.currentTokenLocation().getLineNr();
            if (token != null && token != JsonToken.START_OBJECT) {
                throw badLine(line, "an item must be a JSON object");
            }
            return token == null ? null : new Item(line, Json.copyOf(json));
        } catch (JsonProcessingException | CharConversionException e) {
            String cause = e instanceof JsonProcessingException syntax ? syntax.getOriginalMessage() : e.getMessage();
            throw badLine(
                    line == 0 ? json.currentLocation().getLineNr() : line,
                    cause.contains("UTF-")
                            ? "this is not UTF-8: save the file in that encoding"
                            : "this is not valid JSON: "
                                    + cause.replaceFirst(
                                            "(?s) ?\\(?(start marker|for \\w+ starting) at .*|: enable `.*"
                                                    + "| \\(not recognized as one.*",
                                            ""));
        } catch (LimitExceededException e) {
            throw badLine(line, e.getMessage());
        }
    }

    BadInputException badLine(long line, String problem) {
        return new BadInputException(
                file + ", line " + line + ": " + TerminalEscaper.inMessages().line(problem) + ". Nothing was written");
    }

    @Override
    public void close() throws IOException {
        json.close();
    }
}

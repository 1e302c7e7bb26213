package dev.seaworthy.service.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.util.regex.Pattern;

/** Finds the integers in JSON that JavaScript cannot represent exactly. */
final class LargeIntegers {
    private static final JsonFactory JSON = new JsonFactory();
    private static final int EXACT_BITS = 53;

    /** Spares most documents the parser. */
    private static final Pattern MANY_DIGITS = Pattern.compile("\\d{16}");

    private LargeIntegers() {}

    /**
     * The same document with each of them as a string.
     *
     * @throws UncheckedIOException if it may have one, and is malformed
     */
    static String quote(String document) {
        if (!MANY_DIGITS.matcher(document).find()) {
            return document;
        }
        StringBuilder quoted = new StringBuilder();
        int copied = 0;
        try (JsonParser json = JSON.createParser(document.toCharArray())) {
            while (json.nextToken() != null) {
                if (json.hasToken(JsonToken.VALUE_NUMBER_INT) && isLarge(json.getBigIntegerValue())) {
                    int start = (int) json.currentTokenLocation().getCharOffset();
                    quoted.append(document, copied, start)
                            .append('"')
                            .append(json.getText())
                            .append('"');
                    copied = start + json.getTextLength();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return quoted.append(document, copied, document.length()).toString();
    }

    private static boolean isLarge(BigInteger number) {
        return number.abs().bitLength() > EXACT_BITS;
    }
}

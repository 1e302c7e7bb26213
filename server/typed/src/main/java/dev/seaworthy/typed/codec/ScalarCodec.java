package dev.seaworthy.typed.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonToken;
import dev.seaworthy.typed.codec.Decoder.Source;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;

/** A type of the JDK that is one JSON token. */
record ScalarCodec(Class<?> type, Object empty, Writer writer, Decoder.Content<?> reader) implements Codec {
    /** Arithmetic on a number such as 1e999999999 would block every replica. */
    private static final int DIGITS_MAX = 1_000;

    private static final Pattern WHOLE = Pattern.compile("-?\\d+");
    private static final Pattern DECIMAL = Pattern.compile("NaN|-?(Infinity|\\d+(\\.\\d+)?([eE][-+]?\\d+)?)");

    static final List<ScalarCodec> ALL = List.of(
            new ScalarCodec(
                    Boolean.class,
                    false,
                    (json, it) -> json.writeBoolean((Boolean) it),
                    in -> in.isAt(JsonToken.VALUE_TRUE)
                            || in.expect(JsonToken.VALUE_FALSE, "a boolean").getBooleanValue()),
            new ScalarCodec(
                    Integer.class,
                    0,
                    (json, it) -> json.writeNumber((Integer) it),
                    in -> in.integer().getIntValue()),
            new ScalarCodec(Long.class, 0L, (json, it) -> json.writeNumber((Long) it), ScalarCodec::readLong),
            new ScalarCodec(Double.class, 0.0, (json, it) -> json.writeNumber((Double) it), ScalarCodec::readDouble),
            new ScalarCodec(String.class, "", (json, it) -> json.writeString((String) it), Decoder::text),
            new ScalarCodec(
                    byte[].class,
                    new byte[0],
                    (json, it) -> json.writeBinary((byte[]) it),
                    in -> Base64.getDecoder().decode(in.text())),
            ofText(BigInteger.class, BigInteger.ZERO, BigInteger::new),
            ofText(BigDecimal.class, BigDecimal.ZERO, BigDecimal::new),
            ofText(UUID.class, null, UUID::fromString),
            ofText(Duration.class, Duration.ZERO, Duration::parse),
            ofText(Instant.class, null, Instant::parse),
            ofText(LocalDate.class, null, LocalDate::parse),
            ofText(LocalTime.class, null, LocalTime::parse),
            ofText(LocalDateTime.class, null, LocalDateTime::parse));

    interface Writer {
        void write(JsonGenerator json, Object value) throws IOException;
    }

    private static ScalarCodec ofText(Class<?> type, Object empty, Function<String, ?> parse) {
        return new ScalarCodec(
                type,
                empty,
                (json, it) -> json.writeString(bounded(bounded(it).toString())),
                in -> bounded(parse.apply(bounded(
                        in.source() == Source.ROW && isNumber(type, in)
                                ? in.json().getText()
                                : in.text()))));
    }

    private static boolean isNumber(Class<?> type, Decoder in) {
        return Number.class.isAssignableFrom(type)
                && (in.isAt(JsonToken.VALUE_NUMBER_INT) || in.isAt(JsonToken.VALUE_NUMBER_FLOAT));
    }

    /** JavaScript can pass a large number only as a string. */
    private static Long readLong(Decoder in) throws IOException {
        return in.source() != Source.REPLICATED_COMMAND
                        && in.isAt(JsonToken.VALUE_STRING)
                        && WHOLE.matcher(in.text()).matches()
                ? Long.valueOf(in.text())
                : Long.valueOf(in.integer().getLongValue());
    }

    /** {@link Double#valueOf} would also read the literals of Java, such as {@code 12f}. */
    private static Double readDouble(Decoder in) throws IOException {
        String text = String.valueOf(in.json().getText());
        if (in.source() != Source.REPLICATED_COMMAND
                && !isNumber(Double.class, in)
                && !DECIMAL.matcher(text).matches()) {
            throw new NumberFormatException(text);
        }
        return Double.valueOf(text);
    }

    private static <T> T bounded(T value) {
        if (value instanceof String text && text.length() > DIGITS_MAX
                || value instanceof BigDecimal number && Math.abs((long) number.scale()) > DIGITS_MAX) {
            throw new LimitExceededException("a number", DIGITS_MAX, "digits");
        }
        return value;
    }

    @Override
    public void write(Encoder out, Object value) throws IOException {
        writer.write(out.json(), value);
    }

    @Override
    public Object read(Decoder in) throws IOException {
        try {
            return reader.readFrom(in);
        } catch (IllegalArgumentException | DateTimeException | ArithmeticException e) {
            throw new InvalidValueException("is no valid " + type.getSimpleName());
        }
    }

    @Override
    public void describe(Schema.Place place) {
        place.add(type.getSimpleName());
    }

    @Override
    public boolean hasNaturalOrder() {
        return type != byte[].class && type != BigDecimal.class;
    }
}

package dev.seaworthy.typed.codec;

import dev.seaworthy.typed.Retired;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** A component that was removed from its record. It is skipped when it is read, and written as its placeholder. */
record RetiredCodec(int since, String placeholder) implements Codec {
    /** @throws IllegalArgumentException unless the placeholder is one line of JSON */
    static RetiredCodec of(Retired retired, String where) {
        String json = retired.placeholder();
        String name = "the placeholder of " + retired.name() + " in " + where;
        if (json.isBlank() || !json.equals(json.strip()) || json.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(name + " must be JSON of the old type, such as 0, [] or \"\"");
        }
        RetiredCodec codec = new RetiredCodec(retired.since(), json);
        Object _ = Decoder.decode(name, json.getBytes(StandardCharsets.UTF_8), 1, codec::read);
        return codec;
    }

    @Override
    public void write(Encoder out, Object value) throws IOException {
        out.json().writeRawValue(placeholder);
    }

    @Override
    public Object read(Decoder in) throws IOException {
        in.json().skipChildren();
        return placeholder;
    }

    @Override
    public void describe(Schema.Place place) {
        place.retire(since, placeholder);
    }
}

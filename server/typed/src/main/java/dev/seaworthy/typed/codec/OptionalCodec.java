package dev.seaworthy.typed.codec;

import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.Optional;

/** An {@link Optional}, as its value or null. */
record OptionalCodec(Codec present) implements Codec {
    @Override
    public void write(Encoder out, Object value) throws IOException {
        if (((Optional<?>) value).isPresent()) {
            present.write(out, ((Optional<?>) value).get());
        } else {
            out.json().writeNull();
        }
    }

    @Override
    public Object read(Decoder in) throws IOException {
        return in.isAt(JsonToken.VALUE_NULL) ? Optional.empty() : Optional.of(present.read(in));
    }

    @Override
    public void describe(Schema.Place place) {
        place.add("Optional");
        present.describe(place.child("value", 1));
    }

    @Override
    public Object empty() {
        return Optional.empty();
    }
}

package dev.seaworthy.typed.codec;

import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/** A sealed interface, as an object whose only field has the simple name of a permitted record. */
final class SealedCodec implements Codec {
    record Variant(Codec codec, int since) {}

    /** Filled after construction, because the records may contain the interface. */
    final Map<String, Variant> variants = new TreeMap<>();

    @Override
    public void write(Encoder out, Object value) throws IOException {
        String name = value.getClass().getSimpleName();
        out.use(name, variants.get(name).since());
        out.json().writeStartObject();
        out.json().writeFieldName(name);
        out.write(name, variants.get(name).codec(), value);
        out.json().writeEndObject();
    }

    @Override
    public Object read(Decoder in) throws IOException {
        String form = "an object with one field";
        in.expect(JsonToken.START_OBJECT, form);
        String name = in.next().expect(JsonToken.FIELD_NAME, form).currentName();
        Variant variant = variants.get(name);
        if (variant == null || variant.since() > in.version()) {
            throw Decoder.unknown("record", name);
        }
        Object value = in.next().read(name, variant.codec());
        in.next().expect(JsonToken.END_OBJECT, form);
        return value;
    }

    @Override
    public void describe(Schema.Place place) {
        if (place.enter(this, "sealed interface")) {
            variants.forEach((name, it) -> it.codec().describe(place.child(name, it.since())));
        }
    }
}

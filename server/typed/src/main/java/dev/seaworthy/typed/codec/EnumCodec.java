package dev.seaworthy.typed.codec;

import java.io.IOException;
import java.util.Map;

/** An enum, as the name of its constant. */
record EnumCodec(Map<String, Constant> constants) implements Codec {
    record Constant(Enum<?> value, int since) {}

    @Override
    public void write(Encoder out, Object value) throws IOException {
        String name = ((Enum<?>) value).name();
        out.use(name, constants.get(name).since());
        out.json().writeString(name);
    }

    @Override
    public Object read(Decoder in) throws IOException {
        Constant constant = constants.get(in.text());
        if (constant == null || constant.since() > in.version()) {
            throw Decoder.unknown("constant", in.text());
        }
        return constant.value();
    }

    /** The order of the constants is that of keys and sets. */
    @Override
    @SuppressWarnings("EnumOrdinal")
    public void describe(Schema.Place place) {
        place.add("enum");
        constants.forEach((name, it) ->
                place.child(name, it.since()).add("constant " + (it.value().ordinal() + 1)));
    }

    @Override
    public boolean hasNaturalOrder() {
        return true;
    }
}

package dev.seaworthy.typed.codec;

import java.io.IOException;

/** A {@code long} that was an {@code int} before a version. Both have the same JSON, and the same form in a key. */
record WidenedCodec(int since) implements Codec {
    private static final Codec INTEGER = Codecs.of(int.class, "an int");
    private static final Codec LONG = Codecs.of(long.class, "a long");

    @Override
    public void write(Encoder out, Object value) throws IOException {
        long number = (Long) value;
        if (number != (int) number) {
            out.use("a long", since);
        }
        out.json().writeNumber(number);
    }

    @Override
    public Object read(Decoder in) throws IOException {
        return ((Number) (in.version() < since ? INTEGER : LONG).read(in)).longValue();
    }

    /** Earlier code ignores the new part, as it does a new component. */
    @Override
    public void describe(Schema.Place place) {
        place.add("Integer");
        place.child("(long)", since).add("widened");
    }

    @Override
    public Object empty() {
        return 0L;
    }

    @Override
    public boolean hasNaturalOrder() {
        return true;
    }
}

package dev.seaworthy.typed;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.typed.codec.Codec;
import dev.seaworthy.typed.codec.Codecs;
import dev.seaworthy.typed.codec.Encoder;
import dev.seaworthy.typed.codec.Json;
import dev.seaworthy.typed.codec.KeyBuffer;
import dev.seaworthy.typed.codec.KeyCodec;
import dev.seaworthy.typed.codec.Schema;
import dev.seaworthy.typed.schema.SchemaKey;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Compares the keys that are derived from a schema with those that are derived from classes. */
class SchemaKeyTest {
    enum Size {
        SMALL,
        LARGE
    }

    record Empty() {}

    record Inner(UUID z, Empty none, Size a) {}

    record Key(
            String text,
            Inner inner,
            Instant at,
            LocalDate day,
            boolean flag,
            int count,
            @LongSince(2) long wide) {}

    @Property(tries = 200)
    void bothGiveTheSameBytesAndTheSameJson(
            @ForAll String text, @ForAll long number, @ForAll int count, @ForAll Size size) {
        Key key = new Key(
                text,
                new Inner(new UUID(number, count), new Empty(), size),
                Instant.ofEpochMilli(number),
                LocalDate.ofEpochDay(count),
                count > 0,
                count,
                number);
        KeyCodec ofClass = KeyCodec.of(Key.class, "key");
        Codec values = Codecs.of(Key.class, "key");
        Schema schema = new Schema(2);
        Schema.Place table = schema.root("table t", 1);
        table.add("key" + ofClass.order());
        values.describe(table.child("key", 1));
        SchemaKey ofSchema = SchemaKey.of(Schema.parse(schema.toString()), "table t");

        byte[] bytes = ofClass.write("key", new KeyBuffer(new byte[0]), key).toBytes();
        Json json = Json.ofEncoded(new Encoder(2).encode(out -> out.write("key", values, key)));
        assertEquals(json, ofSchema.read(new KeyBuffer(bytes, 0)));
        assertArrayEquals(
                bytes, ofSchema.write(new KeyBuffer(new byte[0]), json).toBytes());
    }
}

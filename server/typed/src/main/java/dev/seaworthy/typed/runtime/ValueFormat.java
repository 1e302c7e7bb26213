package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.Topic;
import dev.seaworthy.typed.codec.Codec;
import dev.seaworthy.typed.codec.Codecs;
import dev.seaworthy.typed.codec.Decoder;
import dev.seaworthy.typed.codec.Encoder;
import dev.seaworthy.typed.codec.Json;

/**
 * The values of a table, or the events of a topic.
 *
 * @param name for errors
 */
record ValueFormat<V>(String name, Codec codec) {
    static <V> ValueFormat<V> of(Class<V> type, String name) {
        return new ValueFormat<>(name, Codecs.of(type, name));
    }

    static <E> ValueFormat<E> of(Topic<E> topic) {
        return of(topic.eventType(), "topic " + topic.name());
    }

    byte[] encode(V value, int version) {
        return encode(value, new Encoder(version));
    }

    byte[] encode(V value, Encoder encoder) {
        return encoder.encode(out -> out.write(name, codec, value));
    }

    @SuppressWarnings("unchecked") // the codec is that of V
    V decode(byte[] bytes, int version) {
        return (V) Decoder.decode(name, bytes, version, codec::read);
    }

    /** The bytes with which an operator's value would be stored. */
    byte[] normalize(Json value, int version) {
        return encode(decode(value.bytes(), version), version);
    }
}

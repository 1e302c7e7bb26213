package dev.seaworthy.typed.codec;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamWriteFeature;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Writes one JSON document as a version of the service would. Not thread safe. */
public final class Encoder {
    static final int DEPTH_MAX = 100;
    static final int BYTES_MAX = 16 << 20;

    /** The JDK's own digits of a double depend on its release. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(StreamWriteFeature.USE_FAST_DOUBLE_WRITER)
            .build();

    /** The content of a document. */
    public interface Content {
        void writeTo(Encoder out) throws IOException;
    }

    private static final class BoundedOutput extends ByteArrayOutputStream {
        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            if (length > BYTES_MAX - count) {
                throw new LimitExceededException("a value", BYTES_MAX, "bytes");
            }
            super.write(bytes, offset, length);
        }
    }

    private final int version;
    private JsonGenerator json;
    private int depth;
    private int versionUsed = 1;

    public Encoder(int version) {
        this.version = version;
    }

    /** Returns a document. May be nested, to get the bytes of a part. */
    public byte[] encode(Content content) {
        JsonGenerator outer = json;
        BoundedOutput bytes = new BoundedOutput();
        try (JsonGenerator opened = JSON.createGenerator(bytes)) {
            json = opened;
            content.writeTo(this);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        json = outer;
        return bytes.toByteArray();
    }

    /** @param name for errors */
    public void write(String name, Codec codec, Object value) throws IOException {
        if (++depth > DEPTH_MAX) {
            throw new LimitExceededException("the nesting of a value", DEPTH_MAX, "levels");
        }
        requirePresent(name, value);
        try {
            codec.write(this, value);
        } catch (InvalidValueException e) {
            throw e.in(name);
        }
        depth--;
    }

    static Object requirePresent(String name, Object value) {
        if (value == null) {
            throw new InvalidValueException("is null: use Optional for a value that may be absent").in(name);
        }
        return value;
    }

    public JsonGenerator json() {
        return json;
    }

    /** Returns whether an item of this version may be written, and if so, notes its use. */
    public boolean tryUse(int since) {
        versionUsed = since <= version ? Math.max(versionUsed, since) : versionUsed;
        return since <= version;
    }

    /** The same for an item that cannot be omitted. */
    public void use(String item, int since) {
        if (!tryUse(since)) {
            throw new InvalidValueException("uses " + item + " of version " + since + ", but the cluster has version "
                    + version + ": check tx.version() first");
        }
    }

    /** The lowest version that can read all that was written. */
    public int versionUsed() {
        return versionUsed;
    }
}

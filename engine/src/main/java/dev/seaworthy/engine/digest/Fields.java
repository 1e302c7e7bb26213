package dev.seaworthy.engine.digest;

import dev.seaworthy.engine.entry.Encodable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The encoding of lists and enums in the messages of this package. */
final class Fields {
    /** Reads one element. */
    interface Reader<T> {
        T read(DataInputStream in) throws IOException;
    }

    private Fields() {}

    static void writeList(DataOutputStream out, List<? extends Encodable> elements) throws IOException {
        out.writeInt(elements.size());
        for (Encodable element : elements) {
            element.writeTo(out);
        }
    }

    static <T> List<T> readList(DataInputStream in, Reader<T> reader) throws IOException {
        List<T> elements = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            elements.add(reader.read(in));
        }
        return elements;
    }

    static <E> void writeEnum(DataOutputStream out, E value, E[] values) throws IOException {
        out.writeByte(List.of(values).indexOf(value));
    }

    static <E> E readEnum(DataInputStream in, E[] values) throws IOException {
        int code = in.readUnsignedByte();
        if (code >= values.length) {
            throw new IOException("unknown constant " + code);
        }
        return values[code];
    }
}

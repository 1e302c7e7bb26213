package dev.seaworthy.engine.durable;

import dev.seaworthy.engine.entry.Encodable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Describes a complete checkpoint.
 *
 * @param id grows with every checkpoint of a process
 * @param lastCommand the index of the application's last command in it; 0 if there is none
 * @param coveredIndex it includes all of the application's commands up to this index
 */
public record Manifest(long id, long lastCommand, long coveredIndex, List<Item> items) implements Encodable {
    /**
     * A file or a directory.
     *
     * @param name the path in the checkpoint, separated by slashes
     * @param bytes the size, or {@link #DIRECTORY}
     */
    public record Item(String name, long bytes) {
        /** The size of a directory. */
        public static final long DIRECTORY = -1;

        /** @throws IllegalArgumentException if the name could lead out of the checkpoint */
        public Item {
            boolean escapes = Arrays.stream(name.split("[/\\\\]", -1))
                    .anyMatch(part -> part.isEmpty() || part.equals(".") || part.equals(".."));
            if (escapes || bytes < DIRECTORY) {
                throw new IllegalArgumentException("no checkpoint has a file '" + name + "' of " + bytes + " bytes");
            }
        }
    }

    /** The size of all files. */
    public long bytes() {
        return items.stream().mapToLong(item -> Math.max(0, item.bytes())).sum();
    }

    @Override
    public void writeTo(DataOutputStream out) throws IOException {
        out.writeLong(id);
        out.writeLong(lastCommand);
        out.writeLong(coveredIndex);
        out.writeInt(items.size());
        for (Item item : items) {
            out.writeUTF(item.name());
            out.writeLong(item.bytes());
        }
    }

    /** Reads what {@link #writeTo} has written. */
    public static Manifest read(DataInputStream in) throws IOException {
        long id = in.readLong();
        long lastCommand = in.readLong();
        long coveredIndex = in.readLong();
        List<Item> items = new ArrayList<>();
        for (int count = in.readInt(); count > 0; count--) {
            items.add(new Item(in.readUTF(), in.readLong()));
        }
        return new Manifest(id, lastCommand, coveredIndex, items);
    }
}

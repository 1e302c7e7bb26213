package dev.seaworthy.sweep.fs;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/** A file, a directory or a symbolic link. Pages are never changed in place, so copies can share them. */
final class Inode {
    private static final int PAGE_BYTES = 4096;
    private static final int SECTOR_BYTES = 512;
    private static final byte[] ZEROS = new byte[PAGE_BYTES];

    enum Type {
        FILE,
        DIRECTORY,
        LINK
    }

    final Type type;
    final int device;

    /** The numbers of a directory's children. */
    final TreeMap<String, Integer> names = new TreeMap<>();

    final TreeMap<String, Integer> durableNames = new TreeMap<>();
    Ownership.Account owner = Ownership.ROOT;
    String linkTarget;
    int size;

    private Map<Integer, byte[]> pages = new TreeMap<>();
    private Map<Integer, byte[]> durablePages = Map.of();
    private int durableSize;

    Inode(Type type, int device) {
        this.type = type;
        this.device = device;
    }

    Inode copy() {
        Inode copy = new Inode(type, device);
        copy.names.putAll(names);
        copy.durableNames.putAll(durableNames);
        copy.linkTarget = linkTarget;
        copy.owner = owner;
        copy.size = size;
        copy.pages = new TreeMap<>(pages);
        copy.durablePages = durablePages;
        copy.durableSize = durableSize;
        return copy;
    }

    int read(ByteBuffer into, int offset) {
        int end = Math.min(size, offset + into.remaining());
        for (int at = offset; at < end; at += PAGE_BYTES - at % PAGE_BYTES) {
            into.put(
                    pages.getOrDefault(at / PAGE_BYTES, ZEROS),
                    at % PAGE_BYTES,
                    Math.min(end - at, PAGE_BYTES - at % PAGE_BYTES));
        }
        return offset >= size ? -1 : end - offset;
    }

    void write(byte[] bytes, int offset) {
        int end = offset + bytes.length;
        for (int at = offset; at < end; at += PAGE_BYTES - at % PAGE_BYTES) {
            byte[] page = pages.getOrDefault(at / PAGE_BYTES, ZEROS).clone();
            System.arraycopy(
                    bytes, at - offset, page, at % PAGE_BYTES, Math.min(end - at, PAGE_BYTES - at % PAGE_BYTES));
            pages.compute(at / PAGE_BYTES, (number, old) -> Arrays.equals(page, ZEROS) ? null : page);
        }
        size = Math.max(size, end);
    }

    void truncate(int bytes) {
        if (bytes < size) {
            write(new byte[size - bytes], bytes);
            size = bytes;
        }
    }

    void sync() {
        durablePages = new TreeMap<>(pages);
        durableSize = size;
    }

    /** Each sector is old or new, and so is the size. */
    void failPower(BooleanSupplier survives) {
        TreeSet<Integer> numbers = new TreeSet<>(pages.keySet());
        numbers.addAll(durablePages.keySet());
        for (int number : numbers) {
            byte[] written = pages.getOrDefault(number, ZEROS);
            byte[] page = durablePages.getOrDefault(number, ZEROS).clone();
            for (int at = 0; at < PAGE_BYTES && number * PAGE_BYTES + at < size; at += SECTOR_BYTES) {
                if (survives.getAsBoolean()) {
                    System.arraycopy(written, at, page, at, Math.min(SECTOR_BYTES, size - number * PAGE_BYTES - at));
                }
            }
            pages.put(number, page);
        }
        int kept = survives.getAsBoolean() ? size : durableSize;
        size = Math.max(size, durableSize);
        truncate(kept);
        sync();
    }
}

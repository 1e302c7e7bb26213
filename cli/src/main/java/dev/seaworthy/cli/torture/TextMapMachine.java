package dev.seaworthy.cli.torture;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/** The state of a group under torture: a map of words. {@code HostStoreClient} describes its commands. */
final class TextMapMachine implements StateMachine {
    private final Map<String, String> values = new TreeMap<>();
    /** Of all commands and their indexes. */
    private long hash;

    @Override
    public byte[] apply(long index, long timeNanos, byte[] command) {
        hash = 31 * (31 * hash + index) + Arrays.hashCode(command);
        String[] words = argumentOf(command).split(" ", -1);
        String previous = values.getOrDefault(words[1], "");
        if (words[0].equals("delete")) {
            values.remove(words[1]);
        } else if (words[0].equals("put") || words[3].equals(previous)) {
            values.put(words[1], words[2]);
        }
        return replyOf(previous);
    }

    @Override
    public byte[] query(byte[] query) {
        String key = argumentOf(query);
        return replyOf(key.endsWith("/digest") ? hash + " " + values.hashCode() : values.getOrDefault(key, ""));
    }

    private static String argumentOf(byte[] request) {
        return new String(request, UTF_8).split("\"", -1)[3];
    }

    private static byte[] replyOf(String value) {
        return ("[0,\"+ok\",\"" + value + "\"]").getBytes(UTF_8);
    }

    @Override
    public SnapshotView snapshot() {
        StringBuilder text = new StringBuilder().append(hash);
        values.forEach((key, value) -> text.append(' ').append(key).append(' ').append(value));
        return out -> out.write(text.toString().getBytes(UTF_8));
    }

    @Override
    public void restore(InputStream in) throws IOException {
        String[] words = new String(in.readAllBytes(), UTF_8).split(" ", -1);
        hash = Long.parseLong(words[0]);
        values.clear();
        for (int i = 1; i < words.length; i += 2) {
            values.put(words[i], words[i + 1]);
        }
    }
}

package dev.seaworthy.torture;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.seaworthy.client.GroupClient;
import dev.seaworthy.client.StateMachineException;
import dev.seaworthy.etcd.groups.GroupQueryRequest;
import dev.seaworthy.etcd.groups.GroupQueryResponse;
import dev.seaworthy.etcd.groups.GroupsGrpc;
import dev.seaworthy.etcd.machine.QueryRequest;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.remote.KvClient;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * The traffic's operations on groups. A key names its group, as in {@code g2/k1}.
 *
 * <p>A command is {@code put KEY VALUE}, {@code delete KEY} or {@code cas KEY VALUE EXPECTED}, and yields the previous
 * value. A query is a key. Both travel as calls of a typed service. An absent value is empty. The key {@code digest}
 * yields a hash of all commands and values.
 *
 * @param writer knows all hosts, because they do not forward. It retries in a session, so a command that is executed
 *     twice shows in the history
 * @param readers the hosts to read from
 */
record HostStoreClient(GroupClient writer, KvClient reader, List<HostPort> readers) implements StoreClient {
    static String prefixOf(int group) {
        return "g" + group + "/";
    }

    private static long groupOf(String key) {
        return Long.parseLong(key.substring(1, key.indexOf('/')));
    }

    @Override
    public String get(String key) {
        if (readers.size() > 1) {
            return await(writer.group(groupOf(key)).query(requestOf("read", key)));
        }
        GroupQueryRequest query = GroupQueryRequest.newBuilder()
                .setGroup(groupOf(key))
                .setRequest(QueryRequest.newBuilder().setQuery(ByteString.copyFrom(requestOf("read", key))))
                .build();
        GroupQueryResponse response =
                CallFailedException.translate(() -> reader.askAt(readers.get(0), GroupsGrpc.getQueryMethod(), query));
        return valueOf(response.getResult().toByteArray());
    }

    @Override
    public void put(String key, String value) {
        var _ = execute("put", key, value);
    }

    @Override
    public String delete(String key) {
        return execute("delete", key);
    }

    @Override
    public Swap compareAndSet(String key, String expected, String value) {
        String previous = execute("cas", key, value, Objects.requireNonNullElse(expected, ""));
        return new Swap(Objects.equals(previous, expected), previous);
    }

    private String execute(String... words) {
        return await(writer.group(groupOf(words[1])).execute(requestOf("write", String.join(" ", words))));
    }

    private static String await(CompletableFuture<byte[]> result) {
        try {
            return valueOf(result.join());
        } catch (CompletionException e) {
            if (e.getCause() instanceof StateMachineException failure) {
                throw new CallFailedException(failure, failure.kind() == StateMachineException.Kind.UNKNOWN);
            }
            throw e;
        }
    }

    private static byte[] requestOf(String method, String text) {
        return ("[\"" + method + "\",[\"" + text + "\"]]").getBytes(UTF_8);
    }

    private static String valueOf(byte[] result) {
        String[] parts = new String(result, UTF_8).split("\"", -1);
        if (!parts[1].equals("+ok")) {
            throw new CallFailedException(new IllegalStateException(String.join("", parts)), false);
        }
        return parts[3].isEmpty() ? null : parts[3];
    }

    @Override
    public void close() {
        writer.close();
        reader.close();
    }
}

package dev.seaworthy.bench.typed;

import dev.seaworthy.bench.embedded.GroupEngine;
import dev.seaworthy.bench.embedded.HostAgent;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.service.RaftServerBuilder;
import dev.seaworthy.typed.ServiceClient;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/** A member with the service {@link Accounts} and default options. It uses only the API of release 0.5.0. */
public final class TypedMember implements GroupEngine {
    /** The system property that says whether its tables are on disk. */
    static final String ON_DISK = "seaworthy.bench.onDisk";

    private final long nodeId;
    private final RaftServer server;
    private final ServiceClient<Accounts> client;

    private TypedMember(Place place) throws IOException {
        nodeId = place.index() + 1L;
        Map<Long, HostPort> members = new TreeMap<>();
        place.ports().forEach(port -> members.put(members.size() + 1L, new HostPort("127.0.0.1", port)));
        RaftServerBuilder builder =
                RaftServer.builder().directory(place.directory()).nodeId(nodeId).members(members);
        if (Boolean.getBoolean(ON_DISK)) {
            builder.durableStateMachine(Accounts.Rules.SERVICE.onDisk());
        } else {
            builder.stateMachine(Accounts.Rules.SERVICE.inMemory());
        }
        server = builder.start();
        client = ServiceClient.of(Accounts.class, server);
    }

    /** Runs a member; see {@link Place#of}. */
    public static void main(String[] arguments) throws Exception {
        HostAgent.serve(() -> new TypedMember(Place.of(arguments)));
    }

    @Override
    public boolean leads(int group) {
        return server.leaderId() == nodeId;
    }

    /** A deposit takes the place of the bytes, which a typed service cannot execute. */
    @Override
    public void put(int group, byte[] command, Consumer<Boolean> done) {
        String name = randomName();
        report(client.callAsync(it -> it.deposit(name, 100)), done);
    }

    @Override
    public void query(int group, Consumer<Boolean> done) {
        String name = randomName();
        report(client.callAsync(it -> it.balance(name)), done);
    }

    private static String randomName() {
        return "account-" + ThreadLocalRandom.current().nextInt(TypedBench.ACCOUNTS);
    }

    private static void report(CompletableFuture<?> call, Consumer<Boolean> done) {
        CompletableFuture<?> _ = call.whenComplete((result, failure) -> done.accept(failure == null));
    }
}

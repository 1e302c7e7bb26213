package com.example;

import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.client.GroupClient;
import dev.seaworthy.client.RemoteGroup;
import dev.seaworthy.client.Shards;
import dev.seaworthy.typed.ServiceClient;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** The client of the service: routes each key to its shard. Shard N is group N. */
public final class ShardedCounters {
    /** Fixed for the life of the data. Choose more shards than hosts, and scale by moving shards. */
    static final int SHARDS = 16;

    private final Shards shards;

    public ShardedCounters(GroupClient client) {
        shards = client.shards(SHARDS);
    }

    /** Creates the shards that do not exist yet, each on three hosts. */
    public void createShards() {
        shards.createAll(3).join();
    }

    /** Adds 1, exactly once if the future succeeds, and yields the new value. */
    public CompletableFuture<Long> increment(String key) {
        return ServiceClient.of(Counters.class, shards).callAsync(shard -> shard.increment(key));
    }

    /** Reads linearizably. */
    public CompletableFuture<Long> get(String key) {
        return ServiceClient.of(Counters.class, shards).callAsync(shard -> shard.get(key));
    }

    RemoteGroup shardOf(String key) {
        return shards.forKey(key);
    }

    public static void main(String[] args) {
        String verb = args.length < 2 ? "" : args[1];
        if (!(args.length == 2 && verb.equals("init") || args.length == 3 && verb.matches("increment|get"))) {
            System.err.println("usage: ShardedCounters HOST:PORT,... init | increment KEY | get KEY");
            System.exit(2);
        }
        ConnectOptions options = ConnectOptions.of(args[0].split(",")).withTimeout(Duration.ofSeconds(60));
        try (GroupClient client = new GroupClient(options)) {
            ShardedCounters counters = new ShardedCounters(client);
            switch (verb) {
                case "init" -> counters.createShards();
                case "increment" -> System.out.println(counters.increment(args[2]).join());
                default -> System.out.println(counters.get(args[2]).join());
            }
        } catch (CompletionException e) {
            System.err.println(e.getCause().getMessage());
            System.exit(1);
        }
    }
}

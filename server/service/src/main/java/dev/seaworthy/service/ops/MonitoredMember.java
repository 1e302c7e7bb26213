package dev.seaworthy.service.ops;

import dev.seaworthy.kv.StoreView;
import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * The member that is observed.
 *
 * @param nodeId its node id
 * @param version the version it runs
 * @param etcdVersion the version of etcd that it stands in for
 * @param data its data directory
 * @param store its state machine
 * @param question a query that its state machine answers quickly
 */
public record MonitoredMember(
        long nodeId, String version, String etcdVersion, Path data, Supplier<StoreView> store, byte[] question) {}

package dev.seaworthy.service.group;

import dev.seaworthy.engine.catalog.HostRecord;
import dev.seaworthy.node.RaftHost;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.backup.AddressFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where a host looks for the others: first where its configuration says, which may be a tunnel, and then where they
 * have registered. A file keeps the latter for the next start, when the catalog has no leader yet. Used on the host's
 * thread.
 */
public final class HostAddresses {
    private static final Logger LOG = LoggerFactory.getLogger(HostAddresses.class);

    private final Map<Long, HostPort> ignored = new TreeMap<>();
    private final RaftHost host;
    private final Map<Long, HostPort> configured;
    private final AddressFile file;
    private final Executor files;
    private final Map<Long, HostPort> learned;
    private final boolean hasFile;

    /** The newest that is to be written. */
    private volatile Map<Long, HostPort> toStore;

    /** @param own this host's address */
    public HostAddresses(RaftHost host, HostPort own, Map<Long, HostPort> configured, Path directory, Executor files) {
        this.host = host;
        this.configured = configured;
        this.files = files;
        file = new AddressFile(directory);
        learned = file.read();
        hasFile = !learned.isEmpty();
        if (!own.equals(learned.getOrDefault(host.self().nodeId(), own)) && own.port() != 0) {
            learned.forEach(this::ignoreIfConfiguredElsewhere);
        }
        publish();
    }

    /** The directory has another address than before, so it may be a copy, which must not reach the original hosts. */
    private void ignoreIfConfiguredElsewhere(long nodeId, HostPort stored) {
        if (nodeId != host.self().nodeId() && !stored.equals(configured.getOrDefault(nodeId, stored))) {
            ignored.put(nodeId, stored);
            LOG.warn(
                    "this host's address has changed, so it looks for host {} at {}, and not at the stored {}",
                    nodeId,
                    configured.get(nodeId),
                    stored);
        }
    }

    /** Whether this release has created the directory, or the cluster has had records. Thread-safe. */
    public boolean hasFile() {
        return hasFile;
    }

    /** A host that asks to join has been added. */
    public void onAdded(long nodeId, String address) {
        learned.put(nodeId, HostPort.parse(address));
        publish();
    }

    /** These are the records of the cluster's hosts. */
    public void onRecords(List<HostRecord> records) {
        Map<Long, HostPort> registered = new TreeMap<>();
        records.forEach(it -> registered.put(it.host().nodeId(), HostPort.parse(it.peerAddress())));
        learned.putAll(registered);
        publish();
        toStore = registered;
        files.execute(this::store);
    }

    private synchronized void store() {
        file.write(toStore);
    }

    private void publish() {
        Map<Long, HostPort> first = new TreeMap<>(learned);
        first.putAll(configured);
        Map<Long, HostPort> second = new TreeMap<>(configured);
        learned.forEach((nodeId, address) -> {
            if (!address.equals(ignored.get(nodeId))) {
                second.put(nodeId, address);
            }
        });
        host.addresses(first, second);
    }
}

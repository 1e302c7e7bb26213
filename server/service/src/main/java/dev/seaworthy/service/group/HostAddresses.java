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

/**
 * Where a host looks for the others: first where its configuration says, which may be a tunnel, and then where they
 * have registered. A file keeps the latter for the next start, when the catalog has no leader yet. Used on the host's
 * thread.
 */
public final class HostAddresses {
    private final Map<Long, HostPort> abandoned;
    private final RaftHost host;
    private final Map<Long, HostPort> configured;
    private final AddressFile file;
    private final Executor files;
    private final Map<Long, HostPort> learned;

    /** The newest that is to be written. */
    private volatile Map<Long, HostPort> toStore;

    /** @param own this host's address */
    public HostAddresses(RaftHost host, HostPort own, Map<Long, HostPort> configured, Path directory, Executor files) {
        this.host = host;
        this.configured = configured;
        this.files = files;
        file = new AddressFile(directory);
        learned = file.read();
        Map<Long, HostPort> all = new TreeMap<>(configured);
        all.put(host.self().nodeId(), own);
        abandoned = file.abandoned(host.self().nodeId(), all);
        publish();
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
        Map<Long, HostPort> usable = new TreeMap<>(learned);
        usable.entrySet().removeAll(abandoned.entrySet());
        Map<Long, HostPort> first = new TreeMap<>(usable);
        first.putAll(configured);
        Map<Long, HostPort> second = new TreeMap<>(configured);
        second.putAll(usable);
        host.addresses(first, second);
    }
}

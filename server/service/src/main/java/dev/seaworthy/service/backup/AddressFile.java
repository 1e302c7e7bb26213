package dev.seaworthy.service.backup;

import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.storage.Directories;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the last known addresses of the members beside the data. A starting node must find the others before it can
 * learn their addresses from its log, and its configuration file may be older than the cluster. The file holds nothing
 * that the log does not, and newer addresses from the log take precedence. Not thread-safe.
 */
public final class AddressFile {
    private static final Logger LOG = LoggerFactory.getLogger(AddressFile.class);
    private static final String NAME = "addresses";
    private static final String ABANDONED = "abandoned-addresses";

    private final Path file;
    private Map<Long, HostPort> written = Map.of();
    /** The last failure to write, which is not logged again. */
    private String lastLoggedFailure = "";

    /** Uses the file of a data directory. Not part of the supported API. */
    public AddressFile(Path data) {
        this(data, NAME);
    }

    private AddressFile(Path data, String name) {
        file = data.resolve(name);
    }

    /**
     * The stored addresses of peers that this node must not call. A node with a new address may run on a copy of a data
     * directory, whose stored addresses are those of the original cluster. So it gives up all that its configuration
     * contradicts. They are kept in a second file, because the copy's own records still have them after a restart.
     *
     * @param configured the addresses of this node and its peers
     */
    public Map<Long, HostPort> abandoned(long self, Map<Long, HostPort> configured) {
        AddressFile second = new AddressFile(file.getParent(), ABANDONED);
        TreeMap<Long, HostPort> earlier = second.read();
        TreeMap<Long, HostPort> abandoned = new TreeMap<>(earlier);
        TreeMap<Long, HostPort> stored = read();
        HostPort own = configured.get(self);
        if (own != null && own.port() != 0 && !own.equals(stored.getOrDefault(self, own))) {
            stored.forEach((node, address) -> {
                if (node != self && !address.equals(configured.getOrDefault(node, address))) {
                    abandoned.put(node, address);
                    LOG.warn(
                            "node {} has a new address, so it looks for node {} at {}, and not at the stored {}",
                            self,
                            node,
                            configured.get(node),
                            address);
                }
            });
        }
        abandoned.entrySet().removeIf(it -> it.getValue().equals(configured.get(it.getKey())));
        second.written = earlier;
        second.write(abandoned);
        return abandoned;
    }

    /** Returns the stored addresses; empty if the file is missing or unreadable. */
    public TreeMap<Long, HostPort> read() {
        TreeMap<Long, HostPort> addresses = new TreeMap<>();
        if (!Files.exists(file)) {
            return addresses;
        }
        Properties properties = new Properties();
        try (Reader in = Files.newBufferedReader(file, StandardCharsets.UTF_8)) {
            properties.load(in);
            for (String node : properties.stringPropertyNames()) {
                addresses.put(Long.valueOf(node), HostPort.parse(properties.getProperty(node)));
            }
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("ignoring {}, because it cannot be read: {}", file, e.getMessage());
            addresses.clear();
        }
        return addresses;
    }

    /** Rewrites the file if the addresses have changed. */
    public void write(Map<Long, HostPort> addresses) {
        if (addresses.equals(written)) {
            return;
        }
        StringBuilder text = new StringBuilder();
        new TreeMap<>(addresses)
                .forEach((node, address) ->
                        text.append(node).append('=').append(address).append('\n'));
        try {
            Directories.replace(file, text.toString().getBytes(StandardCharsets.UTF_8));
            written = Map.copyOf(addresses);
            lastLoggedFailure = "";
        } catch (IOException | RuntimeException | Error e) {
            if (!lastLoggedFailure.equals(e.toString())) {
                lastLoggedFailure = e.toString();
                LOG.warn("{} could not be written: {}", file, e.getMessage());
            }
        }
    }
}

package dev.seaworthy.service.backup;

import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.storage.files.Directories;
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
    private static final String CONFIGURED = "configured-addresses";

    private final Path file;
    private Map<Long, HostPort> written = Map.of();
    private Runnable writeOthers = () -> {};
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
     * directory, whose stored addresses are those of the original cluster. If the configured address of a peer has
     * changed, too, it gives up that peer's stored address, and those of the peers that it does not list. They are kept
     * in a second file, because the copy's own records still have them after a restart. Call it once, at the start.
     *
     * @param configured the addresses of this node and its peers
     */
    public Map<Long, HostPort> abandoned(long self, Map<Long, HostPort> configured) {
        AddressFile ofAbandoned = new AddressFile(file.getParent(), ABANDONED);
        AddressFile ofConfigured = new AddressFile(file.getParent(), CONFIGURED);
        ofAbandoned.written = ofAbandoned.read();
        ofConfigured.written = ofConfigured.read();
        TreeMap<Long, HostPort> abandoned = new TreeMap<>(ofAbandoned.written);
        TreeMap<Long, HostPort> left = read();
        HostPort own = configured.get(self);
        HostPort ownBefore = left.remove(self);
        if (own != null && own.port() != 0 && ownBefore != null && !own.equals(ownBefore)) {
            // An entry that is unchanged since the last start is merely out of date.
            configured.forEach((node, address) -> {
                if (address.equals(left.get(node)) || address.equals(ofConfigured.written.get(node))) {
                    left.remove(node);
                }
            });
            if (left.keySet().stream().anyMatch(configured::containsKey)) {
                abandoned.putAll(left);
                LOG.warn("node {} and its peers have new addresses, so it no longer calls the stored {}", self, left);
            }
        }
        abandoned.entrySet().removeIf(it -> it.getValue().equals(configured.get(it.getKey())));
        // The directory is not locked yet, and may turn out to be another's.
        writeOthers = () -> {
            ofAbandoned.write(abandoned);
            ofConfigured.write(configured);
        };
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

    /** Rewrites the file if the addresses have changed, after the files of {@link #abandoned}. */
    public void write(Map<Long, HostPort> addresses) {
        writeOthers.run();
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

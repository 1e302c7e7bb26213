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

    private final Path file;
    private Map<Long, HostPort> written = Map.of();
    /** The last failure to write, which is not logged again. */
    private String lastLoggedFailure = "";

    /** Uses the file of a data directory. Not part of the supported API. */
    public AddressFile(Path data) {
        file = data.resolve(NAME);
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

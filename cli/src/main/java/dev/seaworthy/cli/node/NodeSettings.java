package dev.seaworthy.cli.node;

import ch.qos.logback.classic.Level;
import dev.seaworthy.cli.etcdflags.RootPassword;
import dev.seaworthy.service.ServerSettings;
import java.util.List;
import java.util.Optional;

/**
 * The checked settings of a node, from its command line, environment and configuration file.
 *
 * @param firstStart present if the node has no data yet; its node id in {@code server} is then provisional
 */
record NodeSettings(
        ServerSettings server,
        Level logLevel,
        List<String> warnings,
        Optional<FirstStart> firstStart,
        Optional<RootPassword> rootPassword) {}

package dev.seaworthy.cli.node;

import ch.qos.logback.classic.Level;
import dev.seaworthy.cli.etcdflags.RootPassword;
import dev.seaworthy.service.ServiceOptions;
import dev.seaworthy.service.ServiceTuning;
import java.util.List;
import java.util.Optional;

/**
 * The checked settings of a node, from its command line, environment and configuration file.
 *
 * @param firstStart present if the node has no data yet; its node id in {@code options} is then provisional
 */
record NodeSettings(
        ServiceOptions options,
        ServiceTuning tuning,
        Level logLevel,
        List<String> warnings,
        Optional<FirstStart> firstStart,
        Optional<RootPassword> rootPassword) {}

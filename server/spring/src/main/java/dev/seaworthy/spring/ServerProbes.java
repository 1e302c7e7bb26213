package dev.seaworthy.spring;

import dev.seaworthy.service.GroupServer;
import dev.seaworthy.service.RaftServer;
import io.prometheus.metrics.model.registry.MultiCollector;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What health and metrics need of a member or a host.
 *
 * @param leaderId for a host, the leader of the catalog
 */
record ServerProbes(
        long nodeId,
        LongSupplier leaderId,
        Supplier<Map<String, String>> readiness,
        Supplier<Map<String, String>> liveness,
        MultiCollector metrics) {
    static ServerProbes of(RaftServer it) {
        return new ServerProbes(it.nodeId(), it::leaderId, it::checkReadiness, it::checkLiveness, it.metrics());
    }

    static ServerProbes of(GroupServer it) {
        return new ServerProbes(it.nodeId(), () -> it.leaderId(0), it::checkReadiness, it::checkLiveness, it.metrics());
    }
}

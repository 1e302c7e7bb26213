package dev.seaworthy.service.ops;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.management.ListenerNotFoundException;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;
import javax.management.openmbean.CompositeData;
import javax.management.openmbean.TabularData;

/**
 * Counts the bytes that the JVM allocates in each memory pool. Prometheus's own class for that starts a thread and adds
 * listeners that cannot be removed, which keep an application's class loader alive. Thread-safe.
 */
final class AllocationMeter implements NotificationListener, AutoCloseable {
    private static final String COLLECTION = "com.sun.management.gc.notification";

    private final Counter allocated;
    private final List<NotificationEmitter> collectors = ManagementFactory.getGarbageCollectorMXBeans().stream()
            .filter(NotificationEmitter.class::isInstance)
            .map(NotificationEmitter.class::cast)
            .toList();

    /** By pool, what the last collection has left in it. */
    private final Map<String, Long> leftBytes = new HashMap<>();

    AllocationMeter(PrometheusRegistry registry) {
        allocated = Counter.builder()
                .name("jvm_memory_pool_allocated_bytes_total")
                .help("Bytes allocated in a memory pool of the JVM, as of the last garbage collection.")
                .labelNames("pool")
                .withoutExemplars()
                .register(registry);
        collectors.forEach(it -> it.addNotificationListener(this, null, null));
    }

    @Override
    public synchronized void handleNotification(Notification notification, Object handback) {
        if (!notification.getType().equals(COLLECTION)) {
            return;
        }
        CompositeData collection = (CompositeData) ((CompositeData) notification.getUserData()).get("gcInfo");
        Map<String, Long> after = usedBytes(collection, "memoryUsageAfterGc");
        usedBytes(collection, "memoryUsageBeforeGc").forEach((pool, before) -> {
            long sinceLastCollection = Math.max(0, before - leftBytes.getOrDefault(pool, 0L));
            long promoted = Math.max(0, after.getOrDefault(pool, before) - before);
            if (sinceLastCollection + promoted > 0) {
                allocated.labelValues(pool).inc(sinceLastCollection + promoted);
            }
        });
        leftBytes.putAll(after);
    }

    private static Map<String, Long> usedBytes(CompositeData collection, String moment) {
        Map<String, Long> used = new HashMap<>();
        for (Object row : ((TabularData) collection.get(moment)).values()) {
            CompositeData pool = (CompositeData) row;
            used.put(
                    (String) pool.get("key"),
                    MemoryUsage.from((CompositeData) pool.get("value")).getUsed());
        }
        return used;
    }

    @Override
    public void close() {
        for (NotificationEmitter collector : collectors) {
            try {
                collector.removeNotificationListener(this);
            } catch (ListenerNotFoundException closedBefore) {
                // Closing may be repeated.
            }
        }
    }
}

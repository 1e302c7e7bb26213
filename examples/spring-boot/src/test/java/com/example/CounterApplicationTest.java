package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.typed.ServiceClient;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class CounterApplicationTest {
    @Test
    void countSurvivesARestartAndActuatorFollowsTheMember(@TempDir Path data) throws Exception {
        try (Member first = Member.start(1, "1=127.0.0.1:0", data)) {
            assertEquals(1, first.increment("a"));
        }

        try (Member second = Member.start(1, "1=127.0.0.1:0", data)) {
            assertEquals(1, second.increment("a"));
            assertEquals(2, second.increment("b"));
            assertEquals(200, second.health("readiness"));
            assertEquals(200, second.health("seaworthy"));
            String metrics = second.get("/actuator/prometheus").body();
            assertTrue(metrics.contains("etcd_disk_wal_fsync_duration_seconds_bucket"), metrics);
            assertTrue(metrics.contains("seaworthy_client_seconds_count"), metrics);

            second.server().close();
            assertEquals(503, second.health("readiness"));
            assertEquals(503, second.health("seaworthy"));
        }
    }

    @Test
    void hostServesItsGroupsAndTagsItsMetrics(@TempDir Path data) throws Exception {
        String[] settings = {
            "--seaworthy.groups=2", "--seaworthy.client-address=127.0.0.1:0", "--management.metrics.tags.region=west"
        };
        try (Member host = Member.start(1, "1=127.0.0.1:0", data, settings)) {
            ServiceClient<?> client = host.context().getBean(ServiceClient.class);
            assertEquals(1, ((Counter) client.inGroup(2).blocking()).increment());
            assertEquals(200, host.health("readiness"));
            String metrics = host.get("/actuator/prometheus").body();
            assertTrue(metrics.lines().anyMatch(it -> it.matches("seaworthy_host_.*region=\"west\".*")), metrics);
        }
    }
}

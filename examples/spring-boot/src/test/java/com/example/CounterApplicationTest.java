package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.HttpServerErrorException;
import org.springframework.web.client.RestTemplate;

@Timeout(300)
class CounterApplicationTest {
    private final RestTemplate http = new RestTemplate();

    @Test
    void countSurvivesARestartAndReadinessFollowsTheMember(@TempDir Path data) throws IOException {
        String[] settings = {"--server.port=0", "--raft.directory=" + data, "--raft.members=1=127.0.0.1:" + freePort()};
        try (ConfigurableApplicationContext first = SpringApplication.run(CounterApplication.class, settings)) {
            assertEquals(1, http.postForObject(url(first, "/counter"), null, Long.class));
        }

        try (ConfigurableApplicationContext second = SpringApplication.run(CounterApplication.class, settings)) {
            String readiness = url(second, "/actuator/health/readiness");
            assertEquals(1, http.getForObject(url(second, "/counter"), Long.class));
            assertEquals("{\"status\":\"UP\"}", http.getForObject(readiness, String.class));

            second.getBean(RaftMember.class).server().close();
            assertThrows(
                    HttpServerErrorException.ServiceUnavailable.class, () -> http.getForObject(readiness, String.class));
        }
    }

    private static String url(ConfigurableApplicationContext application, String path) {
        return "http://127.0.0.1:" + application.getEnvironment().getProperty("local.server.port") + path;
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }
}

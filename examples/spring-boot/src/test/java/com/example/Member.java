package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.service.RaftServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** A running application, as its clients see it. */
record Member(ConfigurableApplicationContext context, String url) implements AutoCloseable {
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    static Member start(int id, String members, Path data, String... others) {
        List<String> arguments = new ArrayList<>(List.of(
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--seaworthy.node-id=" + id,
                "--seaworthy.members=" + members,
                "--seaworthy.directory=" + data.resolve("node-" + id)));
        arguments.addAll(List.of(others));
        ConfigurableApplicationContext context =
                SpringApplication.run(CounterApplication.class, arguments.toArray(String[]::new));
        return new Member(context, "http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port"));
    }

    RaftServer server() {
        return context.getBean(RaftServer.class);
    }

    HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return HTTP.send(HttpRequest.newBuilder(URI.create(url + path)).build(), HttpResponse.BodyHandlers.ofString());
    }

    long increment(String key) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + "/counter"))
                .header("Idempotency-Key", key)
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
        assertEquals(200, response.statusCode(), response.body());
        return Long.parseLong(response.body());
    }

    int health(String path) throws IOException, InterruptedException {
        return get("/actuator/health/" + path).statusCode();
    }

    @Override
    public void close() {
        context.close();
    }
}

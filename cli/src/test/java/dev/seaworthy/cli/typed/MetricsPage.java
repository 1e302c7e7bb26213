package dev.seaworthy.cli.typed;

import dev.seaworthy.node.transport.HostPort;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** Reads the metrics of a member or host as Prometheus does. */
final class MetricsPage {
    private MetricsPage() {}

    static String metrics(HostPort clientAddress) throws IOException {
        try (InputStream in =
                URI.create("http://" + clientAddress + "/metrics").toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** The series that counts the exceptions in clients' calls of a method. */
    static String failuresOf(String method) {
        return "seaworthy_service_call_failures_total{caller=\"client\",cause=\"exception\",method=\"" + method + "\"}";
    }

    /** The calls of a method that a process has counted. */
    static long count(HostPort clientAddress, String method, String outcome) {
        return valueOf(
                clientAddress, "seaworthy_service_calls_total{method=\"" + method + "\",outcome=\"" + outcome + "\"}");
    }

    /** 0 if the process lacks the series. */
    static long valueOf(HostPort clientAddress, String name) {
        String series = name + " ";
        try {
            return metrics(clientAddress)
                    .lines()
                    .filter(it -> it.startsWith(series))
                    .mapToLong(it -> (long) Double.parseDouble(it.substring(series.length())))
                    .sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

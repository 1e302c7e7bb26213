package dev.seaworthy.cli.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.CommandHandler;
import dev.seaworthy.service.RaftServer;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** A counter of version 2 that publishes each value. A timer adds 1,000. */
abstract class CounterLogic implements CommandHandler {
    long value;

    static byte[] bytes(Object text) {
        return text.toString().getBytes(UTF_8);
    }

    static long number(byte[] text) {
        return Long.parseLong(new String(text, UTF_8));
    }

    static long propose(RaftServer server, String command) {
        return number(server.execute(bytes(command)).join());
    }

    static long read(RaftServer server) {
        return number(server.query(new byte[0]).join());
    }

    static long metric(RaftServer server, String name) {
        return metric(server.metrics(), name);
    }

    static long metric(MultiCollector metrics, String name) {
        var point = metrics.collect().stream()
                .filter(it -> it.getMetadata().getName().equals("seaworthy_" + name))
                .findFirst()
                .orElseThrow()
                .getDataPoints()
                .get(0);
        return (long)
                (point instanceof GaugeSnapshot.GaugeDataPointSnapshot gauge
                        ? gauge.getValue()
                        : ((CounterSnapshot.CounterDataPointSnapshot) point).getValue());
    }

    /** Polls until the test's own timeout. */
    static void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            Thread.sleep(10);
        }
    }

    @Override
    public byte[] apply(CommandContext context, byte[] command) {
        String text = new String(command, UTF_8);
        switch (text.strip()) {
            case "add" -> context.publish("values", bytes(++value));
            case "soon" -> context.schedule("soon", Duration.ofMillis(1));
            case "tomorrow" -> context.schedule("tomorrow", Duration.ofDays(1));
            case "index" -> {
                return bytes(context.index());
            }
            case "time" -> {
                return bytes(context.timeNanos());
            }
            case "version" -> {
                return bytes(context.commandVersion());
            }
            default -> throw new IllegalArgumentException("no command " + text);
        }
        return bytes(value);
    }

    @Override
    public void onTimer(CommandContext context, String timerId) {
        value += 1000;
    }

    @Override
    public int version() {
        return 2;
    }
}

package dev.seaworthy.cli.service;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.client.Subscription;
import dev.seaworthy.service.application.JsonAnswer;
import dev.seaworthy.typed.codec.Fields;
import dev.seaworthy.typed.codec.Json;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code seaworthy service follow}. */
@Command(name = "follow", description = "Print the events of a topic as they are published, until Ctrl-C.")
final class FollowCommand implements Callable<Integer> {
    @Parameters(paramLabel = "TOPIC", description = "Its name.")
    private String topic;

    @Option(
            names = "--sequence",
            paramLabel = "N",
            description = "Begin with the retained events from this number on; default: with the next one.")
    private Long sequence;

    @Option(names = "--count", paramLabel = "N", description = "End after this many events; default: never.")
    private long count = Long.MAX_VALUE;

    @Mixin
    private ServiceOptions options;

    private final CompletableFuture<Void> done = new CompletableFuture<>();

    @Override
    public Integer call() {
        if (count < 1 || sequence != null && sequence < 1) {
            throw new BadInputException("--count and --sequence must be positive");
        }
        return options.run(service -> {
            requireTopic(service.describe());
            StateMachineHandle handle = service.handle();
            try (Subscription events = sequence == null
                    ? handle.subscribe(topic, this::print)
                    : handle.subscribe(topic, sequence, this::print)) {
                ServiceFailure.resultOf(CompletableFuture.anyOf(done, events.end())
                        .handle((any, failure) ->
                                failure == null ? JsonAnswer.Kind.OK.because("") : JsonAnswer.ofFailure(failure)));
                return ExitCode.CLEAN;
            }
        });
    }

    private void requireTopic(Json description) {
        List<String> topics = new Fields("the description", description)
                .get("topics").elements("the topics").stream()
                        .map(it -> new Fields("a topic", it).get("name", String.class))
                        .toList();
        if (!topics.contains(topic)) {
            throw new BadInputException("the service has no topic " + topic
                    + (topics.isEmpty() ? "" : "; it has " + String.join(", ", topics)));
        }
    }

    private void print(Subscription.Event event) {
        if (!done.isDone()) {
            options.print(Json.object("sequence", event.sequence(), "event", Json.ofEncoded(event.payload())));
            if (!options.hasReader() || --count == 0) {
                done.complete(null);
            }
        }
    }
}

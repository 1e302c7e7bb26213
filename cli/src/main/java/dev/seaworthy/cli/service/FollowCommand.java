package dev.seaworthy.cli.service;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.client.Subscription;
import dev.seaworthy.typed.codec.Fields;
import dev.seaworthy.typed.codec.Json;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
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
        if (sequence != null && options.coversAllGroups()) {
            throw new BadInputException("each group numbers its own events, so --sequence needs one --group");
        }
        return options.runIn(options.coversAllGroups() ? OptionalLong.of(1) : options.group(), service -> {
            requireTopic(service.describe());
            List<Subscription> all = options.coversAllGroups()
                    ? service.groupIds().stream()
                            .map(id -> subscribe(service.inGroup(id), id))
                            .toList()
                    : List.of(subscribe(service, null));
            try {
                var _ = ServiceFailure.await(CompletableFuture.anyOf(
                        Stream.concat(Stream.of(done), all.stream().map(Subscription::end))
                                .toArray(CompletableFuture<?>[]::new)));
                return ExitCode.CLEAN;
            } finally {
                all.forEach(Subscription::close);
            }
        });
    }

    /** @param groupId null unless the output names it */
    private Subscription subscribe(RunningService service, Long groupId) {
        return sequence == null
                ? service.handle().subscribe(topic, it -> print(groupId, it))
                : service.handle().subscribe(topic, sequence, it -> print(groupId, it));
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

    private synchronized void print(Long groupId, Subscription.Event event) {
        if (!done.isDone()) {
            options.print(Json.object(
                    "group", groupId, "sequence", event.sequence(), "event", Json.ofEncoded(event.payload())));
            if (!options.hasReader() || --count == 0) {
                done.complete(null);
            }
        }
    }
}

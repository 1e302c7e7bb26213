package dev.seaworthy.cli.client;

import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.DurationConverter;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvSession;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** Holds something with a session: until Ctrl-C, or while another program runs. */
final class HoldingOptions {
    @Option(
            names = "--ttl",
            paramLabel = "10s",
            converter = DurationConverter.class,
            description = "How long it stays held if this process dies or is cut off; at least 2s, default: 10s.")
    private Duration ttl = Duration.ofSeconds(10);

    /**
     * Waits until it is held, and releases it in any case at the end.
     *
     * @param program what to run meanwhile, with the variables SEAWORTHY_KEY and SEAWORTHY_REVISION; empty for nothing
     * @return the program's exit code; {@link ExitCode#UNAVAILABLE} if it is held no longer, in which case the program
     *     is killed
     */
    int hold(KvClient client, Function<KvSession, KvSession.Held> take, List<String> program, ClientOptions options) {
        KvSession session = client.session(ttl);
        SupervisedProcess running = new SupervisedProcess(program);
        Thread release = new Thread(() -> {
            running.stop();
            session.close();
        });
        Runtime.getRuntime().addShutdownHook(release);
        try {
            KvSession.Held held = take.apply(session);
            if (program.isEmpty()) {
                String key = held.key().toStringUtf8();
                options.print(Json.object().put("key", key).put("revision", held.revision()), key);
                options.out().flush();
                session.end().join();
                return ExitCode.CLEAN;
            }
            if (!running.start(held)) {
                return ExitCode.UNAVAILABLE;
            }
            CompletableFuture<Void> killed = session.end().exceptionally(lost -> {
                running.kill();
                return null;
            });
            int code = running.await();
            if (!session.end().isCompletedExceptionally()) {
                return code;
            }
            killed.join();
            return lost(session, options.err());
        } catch (CompletionException lost) {
            return lost(session, options.err());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.UNAVAILABLE;
        } finally {
            session.close();
        }
    }

    private static int lost(KvSession session, PrintWriter err) {
        String reason = session.end()
                .handle((closed, failure) -> failure == null ? "the session was closed" : failure.getMessage())
                .join();
        err.println("seaworthy: " + reason + ": it is held no longer");
        return ExitCode.UNAVAILABLE;
    }
}

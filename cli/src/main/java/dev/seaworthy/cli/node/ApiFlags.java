package dev.seaworthy.cli.node;

import dev.seaworthy.cli.etcdflags.EtcdFlags;
import dev.seaworthy.cli.etcdflags.Setting;
import dev.seaworthy.service.ApiOptions;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options of {@code seaworthy node} for the client API. They have the names of etcd's flags. */
final class ApiFlags {
    private static final Pattern TOKEN_TTL = Pattern.compile(",\\s*ttl=([^,\\s]+)");

    @Option(
            names = "--watch-progress-notify-interval",
            paramLabel = "DURATION",
            converter = GoDurationConverter.class,
            description = "How often an idle watch that asks for progress notifications gets one, such as 5s or 1m30s. "
                    + "Use 5s for Kubernetes; default: 10m.")
    private Duration watchProgressNotifyInterval = ApiOptions.DEFAULT.watchProgressNotifyInterval();

    @Option(
            names = "--auth-token-ttl",
            paramLabel = "SECONDS",
            description = "How long a token stays valid after its last use at any member. Should be the same on all "
                    + "members; default: 3600.")
    private long authTokenTtlSeconds = ApiOptions.DEFAULT.authTokenTtl().toSeconds();

    @Option(
            names = "--max-request-bytes",
            paramLabel = "N",
            description = "The size of the largest request for keys, up to 33554432 (32 MiB). If raised, every member "
                    + "needs a heap of 32 times this size, and the election timeout is at least 64 ms per MiB. "
                    + "Should be the same on all members; default: 1572864.")
    private int maxRequestBytes = ApiOptions.DEFAULT.maxRequestBytes();

    @Option(
            names = "--max-txn-ops",
            paramLabel = "N",
            description = "The maximum number of comparisons, and of operations in either branch, of a transaction, up "
                    + "to 65536. If raised, every member needs 8 KiB of heap for each. Should be the same on all "
                    + "members; default: 128.")
    private int maxTxnOps = ApiOptions.DEFAULT.maxTxnOps();

    @Option(
            names = "--max-concurrent-streams",
            paramLabel = "N",
            description = "How many calls one connection may have open. Further ones wait in the client; default: "
                    + "16384 more than --max-watch-streams.")
    private long maxConcurrentStreams;

    @Option(
            names = "--auto-compaction-mode",
            paramLabel = "MODE",
            description = "What --auto-compaction-retention means: periodic (a time), revision (a number of "
                    + "revisions), or adaptive (a time, shortened if the store would fill up). Should be the same on "
                    + "all members; default: periodic if a retention is given.")
    private String autoCompactionMode = "";

    @Option(
            names = "--auto-compaction-retention",
            paramLabel = "VALUE",
            description = "How much history is kept: hours, a duration such as 30m, or revisions. 0 turns automatic "
                    + "compaction off; default: 24h in the mode adaptive, but off in a cluster of release 0.2.0 or "
                    + "earlier, unless that mode is given.")
    private String autoCompactionRetention = "";

    /** @throws IllegalArgumentException if a value is out of range */
    ApiOptions toOptions() {
        return ApiOptions.DEFAULT
                .withWatchProgressNotifyInterval(watchProgressNotifyInterval)
                .withAuthTokenTtl(Duration.ofSeconds(authTokenTtlSeconds))
                .withMaxRequestBytes(maxRequestBytes)
                .withMaxTxnOps(maxTxnOps)
                .withAutoCompaction(AutoCompactionFlags.parse(autoCompactionMode, autoCompactionRetention));
    }

    /** etcd allows up to 4294967295, and so do its users' configurations. */
    int maxConcurrentStreams() {
        return (int) Math.max(Integer.MIN_VALUE, Math.min(Integer.MAX_VALUE, maxConcurrentStreams));
    }

    /** The options, with those of etcd's flags that make authentication stricter. */
    ApiOptions toOptions(EtcdFlags etcd) {
        ApiOptions options = toOptions();
        Optional<Setting> token = etcd.get("auth-token");
        if (token.isPresent()) {
            etcd.ignore(
                    token.get().origin(),
                    "only ttl is used, which counts from a token's last use. Tokens have Seaworthy's own format and a"
                            + " random key; tokens of other issuers are rejected");
            options = options.withAuthTokenTtl(token.get().as(this::shortestTtl));
        }
        Optional<Setting> cost = etcd.get("bcrypt-cost");
        if (cost.isPresent()) {
            int wanted = cost.get().as(Integer::valueOf);
            if (wanted < options.bcryptCost()) {
                etcd.ignore(cost.get().origin(), "the cost is at least " + options.bcryptCost());
            }
            options = options.withBcryptCost(Math.max(wanted, options.bcryptCost()));
        }
        return options;
    }

    /** @param tokenOptions such as {@code jwt,sign-method=RS256,ttl=10m} */
    private Duration shortestTtl(String tokenOptions) {
        Duration own = Duration.ofSeconds(authTokenTtlSeconds);
        Matcher ttl = TOKEN_TTL.matcher(tokenOptions);
        try {
            return ttl.find() ? Collections.min(List.of(own, new GoDurationConverter().convert(ttl.group(1)))) : own;
        } catch (TypeConversionException e) {
            throw new IllegalArgumentException("ttl: " + e.getMessage(), e);
        }
    }
}

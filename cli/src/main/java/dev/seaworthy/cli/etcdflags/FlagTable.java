package dev.seaworthy.cli.etcdflags;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The flags of etcd 3.4 to 3.6, and what a node does with each. A flag is ignored only if clients see the same results
 * and nothing is less protected without it. Flags that are also options of the node are not listed.
 */
final class FlagTable {
    /** The prefix that many flags have in older releases of etcd. */
    static final String EXPERIMENTAL = "experimental-";

    enum Treatment {
        /** Translated; describes the member, as {@code --peers} and {@code --tls-cert} do. */
        MEMBER,
        /** Translated; can be combined with {@code --peers}. */
        GENERAL,
        IGNORED,
        REJECTED
    }

    /**
     * What a node does with a flag.
     *
     * @param reason why the flag is ignored, or why it is rejected and the remedy
     * @param accepted a pattern of the values that ask for what a node does anyway
     */
    record Rule(Treatment treatment, String reason, String accepted) {}

    private static final String FALSE = "(?i)0|f|false";
    private static final String TRUE = "(?i)1|t|true";
    private static final String A_SECOND_OR_MORE = "[1-9][0-9.]*(h|m(?!s)|s).*|[0-9]{10,}";
    private static final String COMPARED = "members always compare their states, every second";
    private static final Pattern SECURITY =
            Pattern.compile("(?i)cert|tls|secur|cipher|crl|allowed|whitelist|(ca|key).?file");
    private static final Map<String, Rule> RULES = new TreeMap<>();

    static {
        add(
                new Rule(Treatment.MEMBER, "", ""),
                "name initial-cluster initial-cluster-state initial-cluster-token initial-advertise-peer-urls"
                        + " listen-peer-urls listen-client-urls advertise-client-urls listen-metrics-urls cert-file"
                        + " key-file trusted-ca-file client-cert-auth peer-cert-file peer-key-file"
                        + " peer-trusted-ca-file peer-client-cert-auth cipher-suites tls-min-version"
                        + " peer-cert-allowed-cn peer-cert-allowed-hostname config-file");
        add(new Rule(Treatment.GENERAL, "", ""), "data-dir election-timeout log-level auth-token bcrypt-cost");
        add(new Rule(Treatment.GENERAL, "", ""), "initial-corrupt-check feature-gates");
        addIgnored();
        addRejected();
    }

    private FlagTable() {}

    private static void addIgnored() {
        ignore("heartbeat-interval", "the leader sends three heartbeats per election timeout");
        ignore(
                "snapshot-count snapshot-catchup-entries",
                "a snapshot writes the whole store, so snapshots are spaced by their cost; --snapshot-entries sets a"
                        + " fixed distance");
        ignore("quota-backend-bytes", "the heap limits the store; set its size with SEAWORTHY_JAVA_OPTS=-Xmx...");
        ignore("max-snapshots max-wals", "old snapshots and log entries are deleted automatically");
        ignore(
                "backend-batch-interval backend-batch-limit backend-bbolt-freelist-type memory-mlock"
                        + " bootstrap-defrag-threshold-megabytes stop-grpc-service-on-defrag"
                        + " txn-mode-write-with-shared-buffer compaction-batch-limit compaction-sleep-interval",
                "it tunes etcd's database file, and the store is in memory");
        add(new Rule(Treatment.IGNORED, COMPARED, TRUE), "compact-hash-check-enabled");
        add(new Rule(Treatment.IGNORED, COMPARED, A_SECOND_OR_MORE), "corrupt-check-time compact-hash-check-time");
        ignore("wal-dir", "the log is always in the data directory; put --data-dir on that disk");
        add(new Rule(Treatment.IGNORED, "there is no v2 API; its clients must use v3", FALSE), "enable-v2");
        ignore(
                "enable-lease-checkpoint enable-lease-checkpoint-persist",
                "the remaining time of a lease always survives a change of leader");
        ignore(
                "grpc-keepalive-min-time grpc-keepalive-interval grpc-keepalive-timeout raft-read-timeout"
                        + " raft-write-timeout socket-reuse-address socket-reuse-port",
                "the settings of connections are fixed");
        ignore("initial-election-tick-advance max-learners downgrade-check-time", "this setting is fixed");
        add(new Rule(Treatment.IGNORED, "it is always on", TRUE), "pre-vote strict-reconfig-check");
        add(new Rule(Treatment.IGNORED, "a node always syncs its log", FALSE), "unsafe-no-fsync");
        ignore("cors", "requests from web pages are always rejected");
        ignore("peer-skip-client-san-verification", "the source address of a member's connection is never checked");
        ignore("metrics", "there is one set of metrics");
        ignore(
                "logger log-format log-outputs log-output log-package-levels debug enable-log-rotation"
                        + " log-rotation-config-json warning-apply-duration warning-unary-request-duration",
                "the log is text on standard error, and only --log-level changes it");
        ignore(
                "enable-pprof enable-distributed-tracing distributed-tracing-address distributed-tracing-service-name"
                        + " distributed-tracing-instance-id distributed-tracing-sampling-rate",
                "there is no built-in profiling or tracing; use the JVM's tools");
        ignore(
                "v2-deprecation proxy-failure-wait proxy-refresh-interval proxy-dial-timeout proxy-write-timeout"
                        + " proxy-read-timeout discovery-fallback discovery-proxy discovery-srv-name"
                        + " self-signed-cert-validity",
                "it belongs to a feature that Seaworthy lacks");
    }

    private static void addRejected() {
        reject(
                "discovery discovery-srv discovery-token discovery-endpoints",
                "",
                "there is no discovery; list the members in --initial-cluster");
        reject(
                "force-new-cluster",
                FALSE,
                "stop the node and run 'seaworthy recover', as docs/operators/disaster-recovery.md describes");
        reject("enable-v2v3", FALSE, "there is no v2 API; move its clients to v3 and remove the flag");
        reject("proxy", "off", "a node is not a proxy; run 'etcd grpc-proxy' in front of the cluster");
        reject(
                "listen-client-http-urls",
                "",
                "every client port serves both gRPC and HTTP; add these URLs to --listen-client-urls");
        reject("enable-grpc-gateway", TRUE, "JSON over HTTP cannot be switched off; remove the flag");
        reject("host-whitelist", "\\*", "the Host header is not checked; use https URLs and remove the flag");
        reject(
                "auto-tls peer-auto-tls",
                FALSE,
                "self-signed certificates cannot be verified; set --cert-file and --key-file for clients, and"
                        + " --peer-cert-file, --peer-key-file and --peer-trusted-ca-file for members");
        reject(
                "client-crl-file peer-crl-file",
                "",
                "revocation lists are not checked; replace the authority to revoke a certificate, and remove the flag");
        reject(
                "client-cert-allowed-hostname",
                "",
                "clients are not filtered by host name; give them an authority of their own in --trusted-ca-file, or"
                        + " enable authentication");
        reject(
                "client-cert-file client-key-file peer-client-cert-file peer-client-key-file",
                "",
                "a member connects with the certificate that it serves; issue that for both server and client"
                        + " authentication, and remove the flag");
        reject("tls-max-version", "TLS1\\.3", "members need TLS 1.3; remove the flag");
    }

    private static void ignore(String names, String reason) {
        add(new Rule(Treatment.IGNORED, reason, ""), names);
    }

    private static void reject(String names, String accepted, String remedy) {
        add(new Rule(Treatment.REJECTED, remedy, accepted), names);
    }

    private static void add(Rule rule, String names) {
        List.of(names.split(" ")).forEach(name -> RULES.put(name, rule));
    }

    /** The rule for a flag, which is named without its dashes; empty if etcd has no such flag. */
    static Optional<Rule> ruleOf(String flag) {
        Rule rule = RULES.get(stableName(flag));
        return rule == null && flag.startsWith(EXPERIMENTAL)
                ? Optional.of(new Rule(Treatment.IGNORED, "Seaworthy lacks this experimental feature", ""))
                : Optional.ofNullable(rule);
    }

    /** A flag's name without {@value #EXPERIMENTAL}. */
    static String stableName(String flag) {
        return flag.startsWith(EXPERIMENTAL) ? flag.substring(EXPERIMENTAL.length()) : flag;
    }

    /** All rules, by the flag's name. */
    static Map<String, Rule> rules() {
        return new TreeMap<>(RULES);
    }

    /** Whether a name, which may be misspelled, looks like that of a setting that protects something. */
    static boolean concernsSecurity(String name) {
        return SECURITY.matcher(name).find();
    }
}

package dev.seaworthy.service.remote;

import dev.seaworthy.client.GroupTrailers;
import dev.seaworthy.node.transport.Diagnosis;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.service.protocol.EtcdErrors;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** A request failed or its outcome is unknown; the message explains this to people. */
public final class KvClientException extends RuntimeException {
    /** What is known about the request. */
    public enum Kind {
        /** A member refused the request; repeating it unchanged is pointless. */
        REFUSED,
        /** Certainly not executed: no member could be reached, or there is no leader. */
        UNAVAILABLE,
        /** May have been executed, or may still be. */
        UNKNOWN
    }

    private static final long serialVersionUID = 1L;

    /** The status codes that report an unreachable member or a missing leader rather than a refusal. */
    private static final Set<Status.Code> UNREACHABLE =
            Set.of(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED, Status.Code.UNKNOWN);

    private final Kind kind;

    private KvClientException(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    /** A session, something that was held with it, or a watch has ended. */
    static KvClientException lost(String what) {
        return new KvClientException(Kind.REFUSED, what, null);
    }

    /** Says that another cluster answers than before. */
    static String clusterReplaced(long before, long now) {
        return "the cluster id has changed from " + before + " to " + now + ", as after a restore from a backup";
    }

    /**
     * Describes how a call ended.
     *
     * @param failures the failure of each member that was tried
     * @param failure the failure that ended the call
     */
    static KvClientException of(
            Map<HostPort, StatusRuntimeException> failures,
            StatusRuntimeException failure,
            boolean notExecuted,
            boolean readOnly) {
        Status status = failure.getStatus();
        String text = status.getDescription() == null ? status.getCode().toString() : status.getDescription();
        if (!notExecuted && !readOnly) {
            String reason = isAnswer(failure) ? text : describeRootCause(failure);
            return new KvClientException(
                    Kind.UNKNOWN,
                    "it is unknown whether the change was made: " + reason + ". Check before you repeat it",
                    failure);
        }
        if (UNREACHABLE.contains(status.getCode())) {
            return new KvClientException(Kind.UNAVAILABLE, describeFailures(failures), failure);
        }
        return new KvClientException(Kind.REFUSED, withoutOwnName(text), failure);
    }

    /** A member names the product for the sake of etcd's clients. The command puts its own name before a message. */
    private static String withoutOwnName(String text) {
        return text.replaceFirst("^seaworthy: ", "");
    }

    /** Whether a member gave this reason itself, as opposed to the library, which reports that none answered. */
    private static boolean isAnswer(StatusRuntimeException failure) {
        Status status = failure.getStatus();
        return !UNREACHABLE.contains(status.getCode())
                || GroupTrailers.nodeId(failure, GroupTrailers.NODE) != 0
                || status.getDescription() != null && status.getDescription().startsWith("etcdserver: ");
    }

    /** Lists what members have answered, then those that do not answer, both grouped by reason. */
    private static String describeFailures(Map<HostPort, StatusRuntimeException> failures) {
        Map<String, List<String>> answers = new LinkedHashMap<>();
        Map<String, List<String>> silent = new LinkedHashMap<>();
        failures.forEach((endpoint, failure) -> {
            boolean answered = isAnswer(failure);
            String reason = answered ? failure.getStatus().getDescription() : describeRootCause(failure);
            (answered ? answers : silent)
                    .computeIfAbsent(reason, any -> new ArrayList<>())
                    .add(endpoint.toString());
        });
        List<String> all = new ArrayList<>();
        answers.forEach((reason, endpoints) -> all.add(reason + " at " + String.join(", ", endpoints)));
        if (!silent.isEmpty()) {
            all.add(silent.entrySet().stream()
                    .map(one -> "at " + String.join(", ", one.getValue()) + ": " + one.getKey())
                    .collect(Collectors.joining("; ", "no member answers ", "")));
        }
        return String.join("; ", all);
    }

    /** Describes the innermost cause, which concerns the network; the outer ones concern the library. */
    private static String describeRootCause(StatusRuntimeException failure) {
        Throwable cause = Diagnosis.rootCause(failure);
        if (cause instanceof UnknownHostException) {
            return "the name does not resolve (check its spelling, and DNS)";
        }
        if (!cause.equals(failure)) {
            return Diagnosis.ofCertificates(cause, "the certificate shown to it")
                    .orElse(Diagnosis.wordsOf(cause));
        }
        Status.Code code = failure.getStatus().getCode();
        return switch (code) {
            case DEADLINE_EXCEEDED -> "no answer in time";
            case UNAVAILABLE ->
                "the connection was closed (as by a member that requires certificates, if the client presents none"
                        + " or one that it does not trust)";
            default -> code.toString();
        };
    }

    /** What is known about the request. */
    public Kind kind() {
        return kind;
    }

    /** Whether a member, or an etcd, has refused the request for this cause. */
    public boolean is(Cause cause) {
        return is(EtcdErrors.of(cause, 0));
    }

    /** Whether it has answered with this error. In etcd's protocol, the text is a part of an error's identity. */
    public boolean is(Status error) {
        Status actual = Status.fromThrowable(this);
        return actual.getCode() == error.getCode()
                && String.valueOf(actual.getDescription()).startsWith(error.getDescription());
    }
}

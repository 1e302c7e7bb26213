package dev.seaworthy.cli.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.DurationConverter;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.TerminalEscaper;
import dev.seaworthy.etcd.LeaseGrantRequest;
import dev.seaworthy.etcd.LeaseGrantResponse;
import dev.seaworthy.etcd.LeaseGrpc;
import dev.seaworthy.etcd.LeaseLeasesRequest;
import dev.seaworthy.etcd.LeaseRevokeRequest;
import dev.seaworthy.etcd.LeaseStatus;
import dev.seaworthy.etcd.LeaseTimeToLiveRequest;
import dev.seaworthy.etcd.LeaseTimeToLiveResponse;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code seaworthy lease}: leases, with which keys end. */
@Command(
        name = "lease",
        description = {
            "Grant, show and end leases.",
            "A key that was put with a lease is removed when the lease ends: when it is revoked, or when no client has "
                    + "kept it alive for its time to live. 'seaworthy lock' and 'seaworthy elect' keep theirs alive."
        },
        footer = "0 success, 1 there is no such lease, 2 refused, 3 unknown: the change may have been made, 4 not "
                + "done: no member can be reached, or none leads.")
public final class LeaseCommand implements Runnable {
    private static final int HEXADECIMAL = 16;

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "expected a command");
    }

    /** The lease of this id, which is hexadecimal. */
    static long id(String text) {
        try {
            return Long.parseUnsignedLong(text, HEXADECIMAL);
        } catch (NumberFormatException e) {
            throw new BadInputException("a lease is named by its hexadecimal id, not '" + text + "'", e);
        }
    }

    @Command(name = "grant", mixinStandardHelpOptions = true, description = "Grant a lease and print its id.")
    int grant(
            @Parameters(
                            paramLabel = "TTL",
                            converter = DurationConverter.class,
                            description = "Its time to live, such as 60s; at least 2s.")
                    Duration ttl,
            @Mixin ClientOptions options) {
        return options.perform(client -> {
            LeaseGrantRequest request =
                    LeaseGrantRequest.newBuilder().setTTL(ttl.toSeconds()).build();
            LeaseGrantResponse granted = client.callMutating(LeaseGrpc.getLeaseGrantMethod(), request);
            options.print(
                    described(granted.getID()).put("ttlSeconds", granted.getTTL()), Long.toHexString(granted.getID()));
        });
    }

    @Command(name = "revoke", mixinStandardHelpOptions = true, description = "End a lease and remove its keys.")
    int revoke(
            @Parameters(paramLabel = "ID", description = "The lease, in hexadecimal.") String lease,
            @Mixin ClientOptions options) {
        LeaseRevokeRequest request =
                LeaseRevokeRequest.newBuilder().setID(id(lease)).build();
        return options.perform(client -> {
            long revision = client.callMutating(LeaseGrpc.getLeaseRevokeMethod(), request)
                    .getHeader()
                    .getRevision();
            options.print(Json.object().put("revision", revision), "OK");
        });
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "Print how many seconds a lease has left, and its keys.")
    int show(
            @Parameters(paramLabel = "ID", description = "The lease, in hexadecimal.") String lease,
            @Mixin ClientOptions options) {
        LeaseTimeToLiveRequest request = LeaseTimeToLiveRequest.newBuilder()
                .setID(id(lease))
                .setKeys(true)
                .build();
        return options.run(client -> {
            LeaseTimeToLiveResponse found = client.callIdempotent(LeaseGrpc.getLeaseTimeToLiveMethod(), request);
            if (found.getTTL() < 0) {
                options.err().println("seaworthy lease show: there is no lease " + lease);
                return ExitCode.FOUND;
            }
            print(found, options);
            return ExitCode.CLEAN;
        });
    }

    private void print(LeaseTimeToLiveResponse found, ClientOptions options) {
        List<String> keys =
                found.getKeysList().stream().map(ByteString::toStringUtf8).toList();
        ObjectNode json = described(found.getID())
                .put("ttlSeconds", found.getGrantedTTL())
                .put("leftSeconds", found.getTTL());
        keys.forEach(json.putArray("keys")::add);
        String left = found.getTTL() + " s of " + found.getGrantedTTL() + " s left";
        options.print(json, Stream.concat(Stream.of(left), keys.stream().map(TerminalEscaper.onOutput()::line)));
    }

    @Command(name = "list", mixinStandardHelpOptions = true, description = "Print the ids of all leases.")
    int list(@Mixin ClientOptions options) {
        return options.perform(client -> {
            List<LeaseStatus> leases = client.callIdempotent(
                            LeaseGrpc.getLeaseLeasesMethod(), LeaseLeasesRequest.getDefaultInstance())
                    .getLeasesList();
            options.printNames(
                    "leases",
                    leases.stream().map(it -> Long.toHexString(it.getID())).toList());
        });
    }

    private static ObjectNode described(long id) {
        return Json.object().put("lease", Long.toHexString(id));
    }
}

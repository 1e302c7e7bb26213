package dev.seaworthy.cli.client;

import com.google.protobuf.Message;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.etcd.AuthDisableRequest;
import dev.seaworthy.etcd.AuthEnableRequest;
import dev.seaworthy.etcd.AuthGrpc;
import dev.seaworthy.etcd.AuthStatusRequest;
import dev.seaworthy.etcd.AuthStatusResponse;
import io.grpc.MethodDescriptor;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code seaworthy auth}: whether users must authenticate. */
@Command(
        name = "auth",
        description = {
            "Enable or disable authentication.",
            "While it is enabled, users can do only what their roles permit; 'seaworthy user' and 'seaworthy role' "
                    + "manage both. The user root must exist and have the role root."
        },
        footer = ClientOptions.EXIT_CODES)
public final class AuthCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "expected enable, disable or status");
    }

    @Command(name = "enable", mixinStandardHelpOptions = true, description = "Require users to log in.")
    int enable(@Mixin ClientOptions options) {
        return change(
                options,
                AuthGrpc.getAuthEnableMethod(),
                AuthEnableRequest.newBuilder().build());
    }

    @Command(name = "disable", mixinStandardHelpOptions = true, description = "Let everyone do everything.")
    int disable(@Mixin ClientOptions options) {
        return change(
                options,
                AuthGrpc.getAuthDisableMethod(),
                AuthDisableRequest.newBuilder().build());
    }

    /** Sends a change and says that it was made. */
    static <Q extends Message, R extends Message> int change(
            ClientOptions options, MethodDescriptor<Q, R> method, Q request) {
        return options.perform(client -> {
            client.callMutating(method, request);
            options.print(Json.object().put("changed", true), "OK");
        });
    }

    @Command(name = "status", mixinStandardHelpOptions = true, description = "Print whether authentication is enabled.")
    int status(@Mixin ClientOptions options) {
        return options.perform(client -> {
            AuthStatusResponse found =
                    client.callIdempotent(AuthGrpc.getAuthStatusMethod(), AuthStatusRequest.getDefaultInstance());
            options.print(
                    Json.object().put("enabled", found.getEnabled()).put("authRevision", found.getAuthRevision()),
                    found.getEnabled() ? "enabled" : "disabled");
        });
    }
}

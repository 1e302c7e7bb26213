package dev.seaworthy.cli.common;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.client.Credentials;
import dev.seaworthy.client.HostChannels;
import dev.seaworthy.client.LoginInterceptor;
import dev.seaworthy.client.MemberChannel;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.service.grpc.UnimplementedMethods;
import dev.seaworthy.service.net.GrpcEndpoints;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvClientException;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Whom a client command asks, and how. */
public final class ClientOptions {
    /** The footer of a command that changes something. */
    public static final String EXIT_CODES =
            "0 success, 2 refused, 3 unknown: the change may have been made, 4 not done: no "
                    + "member can be reached, or none leads.";

    /** The end of the line about a call that needs a user. */
    public static final String LOG_IN = ": the cluster wants users to log in; set SEAWORTHY_USER=NAME:PASSWORD";

    /**
     * It logs members that cannot be reached with stack traces; the command says so in a line. Kept from collection.
     */
    private static final Logger LIBRARY = Logger.getLogger("io.grpc");

    @Option(
            names = "--endpoints",
            paramLabel = "HOST:PORT,...",
            split = ",",
            converter = HostPortConverter.class,
            defaultValue = "${env:SEAWORTHY_ENDPOINTS:-127.0.0.1:2379}",
            description = "The addresses at which members listen for clients. The first that answers is used; "
                    + "default: the variable SEAWORTHY_ENDPOINTS, else 127.0.0.1:2379.")
    private List<HostPort> endpoints;

    @Option(
            names = "--timeout",
            paramLabel = "10s",
            converter = DurationConverter.class,
            description = "How long to keep trying; default: 10s.")
    private Duration timeout = Duration.ofSeconds(10);

    @Option(
            names = "--user",
            paramLabel = "NAME:PASSWORD",
            converter = CredentialsConverter.class,
            defaultValue = "${env:SEAWORTHY_USER}",
            description = "The user as whom to log in, if the cluster has authentication enabled. Others can see the "
                    + "command line, so better set the variable SEAWORTHY_USER.")
    private Credentials user;

    @Option(names = "--json", description = "Print one JSON object and nothing else.")
    private boolean json;

    @Mixin
    private TlsOptions tls;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    /** What a command does with a client. */
    public interface Call {
        int with(KvClient client);
    }

    public List<HostPort> endpoints() {
        return endpoints;
    }

    /** The endpoints, and then the hosts of their cluster that they do not reach. */
    public List<HostPort> allHosts(KvClient client) {
        return Stream.concat(endpoints.stream(), client.unlistedHosts().stream())
                .toList();
    }

    /** How members are found where the cluster is one that speaks as this command does. */
    public String urlOf(HostPort member) {
        return (tls.files().isPresent() ? "https://" : "http://") + member;
    }

    public Duration timeout() {
        return timeout;
    }

    /** The endpoints as they were given, for a command that is to be typed next. */
    public String asArguments() {
        return "--endpoints " + endpoints.stream().map(HostPort::toString).collect(Collectors.joining(","));
    }

    public boolean json() {
        return json;
    }

    /** The command's standard output. */
    public PrintWriter out() {
        return command.commandLine().getOut();
    }

    /** The command's standard error. */
    public PrintWriter err() {
        return command.commandLine().getErr();
    }

    /** Prints a result in the form that was asked for. */
    public void print(JsonNode asJson, String asLine) {
        out().println(json ? Json.text(asJson) : asLine);
    }

    /** The same for a result of any number of lines. */
    public void print(JsonNode asJson, Stream<String> asLines) {
        (json ? Stream.of(Json.text(asJson)) : asLines).forEach(out()::println);
    }

    /** Prints a list of names: each on a line, or as this array of a JSON object. */
    public void printNames(String field, List<String> names) {
        ObjectNode object = Json.object();
        names.forEach(object.putArray(field)::add);
        print(object, names.stream().map(TerminalEscaper.onOutput()::line));
    }

    /** As {@link #run}, for a body that has succeeded if it returns. */
    public int perform(Consumer<KvClient> body) {
        return run(client -> {
            body.accept(client);
            return ExitCode.CLEAN;
        });
    }

    /** Runs the body of the command; a failure is reported in one line and by the exit code. */
    public int run(Call call) {
        return runAt(endpoints, call);
    }

    /** The same with other endpoints. */
    public int runAt(List<HostPort> where, Call call) {
        LIBRARY.setLevel(Level.SEVERE);
        try (KvClient client = new KvClient(where, tls.files(), timeout, Optional.ofNullable(user))) {
            return call.with(client);
        } catch (KvClientException e) {
            if (Heap.exhaustionBehind(e).isPresent()) {
                throw e;
            }
            err().println(command.commandLine().getCommandSpec().qualifiedName() + ": "
                    + TerminalEscaper.inMessages().text(e.getMessage()) + remedyFor(e));
            return exitCode(e.kind());
        } catch (IOException e) {
            throw new BadInputException(e.getMessage(), e);
        }
    }

    /** Creates a channel to each endpoint, for a client of a state machine. */
    public List<MemberChannel> connect() {
        Function<HostPort, ManagedChannel> connector = connector();
        return endpoints.stream()
                .map(it -> new MemberChannel(it.toString(), connector.apply(it)))
                .toList();
    }

    /** The same for a client of groups, which learns the other hosts. */
    public HostChannels connectToHosts() {
        Function<HostPort, ManagedChannel> connector = connector();
        return new HostChannels(connect(), it -> connector.apply(HostPort.parse(it)), timeout);
    }

    private Function<HostPort, ManagedChannel> connector() {
        LIBRARY.setLevel(Level.SEVERE);
        try {
            return GrpcEndpoints.connector(
                    tls.files(), Optional.ofNullable(user).map(LoginInterceptor::new), null);
        } catch (IOException e) {
            throw new BadInputException(e.getMessage(), e);
        }
    }

    /** The end of the line about a failure; empty if its message says all. */
    private static String remedyFor(KvClientException failure) {
        if (failure.is(UnimplementedMethods.REFUSAL)) {
            return ": the server may run an earlier release; upgrade it";
        }
        return failure.is(Cause.NOT_AUTHENTICATED) ? LOG_IN : "";
    }

    private static int exitCode(KvClientException.Kind kind) {
        return switch (kind) {
            case REFUSED -> ExitCode.BAD_INPUT;
            case UNAVAILABLE -> ExitCode.UNAVAILABLE;
            case UNKNOWN -> ExitCode.UNKNOWN;
        };
    }
}

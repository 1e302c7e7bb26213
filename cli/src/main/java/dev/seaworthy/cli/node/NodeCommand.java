package dev.seaworthy.cli.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.etcdflags.RootPassword;
import dev.seaworthy.kv.AuthState;
import dev.seaworthy.node.NodeHalt;
import dev.seaworthy.service.KvServer;
import dev.seaworthy.service.RootUser;
import dev.seaworthy.service.ServerSettings;
import dev.seaworthy.service.application.UserMachine;
import dev.seaworthy.storage.StoreException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.Security;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code seaworthy node}: runs one member of a cluster until it is stopped. */
@Command(
        name = NodeCommand.NAME,
        preprocessor = EtcdPreprocessor.class,
        description = {
            "Run one member of a cluster until SIGTERM or SIGINT.",
            "Options can also be set in the file of --config, without the dashes, or in the "
                    + "environment, such as SEAWORTHY_NODE_LISTEN_PEER for --listen-peer. The command line "
                    + "overrides the environment, which overrides the file.",
            "Instead of --data, --peers and --clients, a node accepts etcd's flags and ETCD_* variables, such as "
                    + "--name, --data-dir and --initial-cluster; see docs/operators/etcd-flags.md."
        },
        footer = "0 stopped by a signal or removed, 1 its disk failed or it detected an internal inconsistency, "
                + "2 bad usage, or it cannot start. SEAWORTHY_HALT_CODE replaces 1, with which JVMs end, too.")
public final class NodeCommand implements Callable<Integer> {
    public static final String NAME = "node";

    /** The variable with the exit code of a node that has halted; for services, because JVMs end with 1, too. */
    static final String HALT_CODE = "SEAWORTHY_HALT_CODE";

    /** The library logs what clients do wrong with a stack trace each. Held here, or its level would be forgotten. */
    private static final java.util.logging.Logger LIBRARY = java.util.logging.Logger.getLogger("io.grpc");

    @Spec
    private CommandSpec spec;

    @Mixin
    final NodeOptions options = new NodeOptions();

    private boolean watchesInput;

    @Override
    public Integer call() throws InterruptedException {
        // A log is what a service leaves behind; other commands only speak up when something is wrong.
        Logger log = (Logger) LoggerFactory.getLogger("dev.seaworthy");
        log.setLevel(Level.INFO);
        LIBRARY.setLevel(java.util.logging.Level.SEVERE);
        int haltCode = haltCode(System.getenv(HALT_CODE));
        SLF4JBridgeHandler.removeHandlersForRootLogger();
        SLF4JBridgeHandler.install();
        forgetNamesSoon();
        NodeSettings settings = options.settings(System.getenv());
        // First, so that no log level hides which flags are ignored.
        settings.warnings().forEach(LoggerFactory.getLogger(NodeCommand.class)::warn);
        MemoryLimit.ofThisProcess().check().ifPresent(LoggerFactory.getLogger(NodeCommand.class)::warn);
        log.setLevel(settings.logLevel());
        UserMachine machine = StateMachineClass.instantiate(options.stateMachine);
        if (settings.firstStart().isPresent()) {
            watchInput();
            BiConsumer<Path, AuthState> onFounding =
                    settings.rootPassword().isPresent() ? RootUser::markPending : (data, users) -> {};
            settings.firstStart().get().run(machine, onFounding, () -> halt(ExitCode.CLEAN));
            // A node that has joined knows its id only now.
            settings = options.settings(System.getenv());
        }
        KvServer server = start(settings, machine);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(server), "seaworthy-stop"));
        PrintWriter out = spec.commandLine().getOut();
        out.println("node " + server.nodeId() + " serves clients at " + server.clientAddress() + " and members at "
                + server.peerAddress());
        server.opsAddress().ifPresent(it -> out.println("metrics and probes at " + it));
        out.flush();
        watchInput();
        // In this order: systemd restarts a service that exits before it was ready, whatever its exit code.
        SystemdReadiness.report(server, System.getenv("NOTIFY_SOCKET"));
        CompletableFuture<Void> _ = server.removal().thenRun(() -> exitAsRemoved(server));
        NodeHalt halt = server.awaitHalt();
        PrintWriter err = spec.commandLine().getErr();
        err.println("seaworthy node: stopped, " + halt);
        err.flush();
        server.close();
        // Not through the hook, which ends with success.
        halt(haltCode);
        return haltCode;
    }

    /** Not a failure, so that a service manager does not restart the node. */
    private void exitAsRemoved(KvServer server) {
        PrintWriter err = spec.commandLine().getErr();
        err.println("seaworthy node: stopped, node " + server.nodeId() + " has been removed from its cluster. To use"
                + " this machine again, run 'seaworthy member add' and start on an empty data directory");
        err.flush();
        stop(server);
    }

    /** By default, a JVM would call a member that is back under a new address at its old one for 30 s. */
    private static void forgetNamesSoon() {
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
    }

    /** @throws BadInputException where the variable is set to something else than an exit code */
    static int haltCode(String variable) {
        if (variable == null || variable.isBlank()) {
            return ExitCode.FOUND;
        }
        if (!variable.strip().matches("[1-9][0-9]?")) {
            throw new BadInputException(HALT_CODE + " must be a number from 1 to 99, not \"" + variable + "\"");
        }
        return Integer.parseInt(variable.strip());
    }

    private static KvServer start(NodeSettings settings, UserMachine machine) {
        ServerSettings server = settings.server();
        server.machine = machine;
        try {
            if (settings.rootPassword().isPresent()) {
                RootPassword password = settings.rootPassword().get();
                return new RootUser(password.origin(), password::read).start(server);
            }
            RootUser.clearPending(server.directory);
            return KvServer.start(server);
        } catch (StoreException e) {
            throw new BadInputException(e.getMessage(), e);
        } catch (IOException | IllegalArgumentException e) {
            throw new BadInputException("cannot start: " + e.getMessage(), e);
        }
    }

    /** In a hook the JVM ends with the code of the signal; an orderly stop is a success. */
    private static void stop(KvServer server) {
        server.close();
        halt(ExitCode.CLEAN);
    }

    /** The last lines of the log may still be on their way; closing the stream waits for them. */
    private static void halt(int code) {
        System.err.close();
        Runtime.getRuntime().halt(code);
    }

    /** Does nothing when it is called again. */
    private void watchInput() {
        if (options.stopAtEndOfInput && !watchesInput) {
            watchesInput = true;
            EndOfInput.watch();
        }
    }
}

package dev.seaworthy.cli;

import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.node.ClusterInitializer;
import dev.seaworthy.cli.node.LoopbackPorts;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.storage.concurrent.DaemonThreads;
import io.grpc.netty.GrpcSslContexts;
import io.netty.buffer.ByteBufAllocator;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * Runs a throwaway node on the loopback interface, and the usual commands against it, so that the JVM can record which
 * classes they load. The launcher makes its class data archive from that record.
 */
public final class StartupTraining {
    private static final List<String> CLIENT_COMMANDS =
            List.of("put a 1", "get a", "get a --json", "lease grant 5s", "status", "member list", "delete a");

    private StartupTraining() {}

    /** Takes an empty folder for the node, and ends the JVM with 0 if all commands have succeeded. */
    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[0]);
        List<HostPort> ports = LoopbackPorts.free(2);
        run("init", "--dir=" + folder, "--clients=1=" + ports.get(0), "--peers=1=" + ports.get(1));
        Path config = ClusterInitializer.nodeFolder(folder, 1).resolve("node.properties");
        // While one thread initializes SLF4J, the others get substitutes, whose level the node cannot set.
        LoggerFactory.getILoggerFactory();
        DaemonThreads.daemon("node", () -> run("node", "--config=" + config)).start();
        for (String command : CLIENT_COMMANDS) {
            // The launcher runs this at a low priority, possibly beside a busy node.
            run((command + " --timeout=5m --endpoints=" + ports.get(0)).split(" "));
        }
        // Loads most of what a node with TLS needs, without a certificate.
        GrpcSslContexts.forClient().build().newEngine(ByteBufAllocator.DEFAULT).beginHandshake();
        System.exit(ExitCode.CLEAN);
    }

    private static void run(String... arguments) {
        int code = Main.execute(arguments);
        if (code != ExitCode.CLEAN) {
            // The node's shutdown hook would end the JVM with success.
            Runtime.getRuntime().halt(code);
        }
    }
}

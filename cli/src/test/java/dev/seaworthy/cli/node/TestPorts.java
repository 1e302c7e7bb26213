package dev.seaworthy.cli.node;

import dev.seaworthy.node.transport.HostPort;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/**
 * Loopback ports for processes that tests start later, or restart. Tests run in several JVMs, and a port that is merely
 * free could be given to two of them. So each JVM has a block of its own, below those of {@link LoopbackPorts}.
 */
public final class TestPorts {
    private static final int LEAST = 10_000;
    private static final int BLOCKS = 10;
    private static final int BLOCK_PORTS = 500;

    /** Listens on the first port of the block until this JVM ends. */
    private static ServerSocket claim;

    private static int allocated;

    private TestPorts() {}

    /** Returns this many addresses without a listener. */
    public static synchronized List<HostPort> free(int count) throws IOException {
        for (int block = 0; claim == null; block++) {
            if (block == BLOCKS) {
                throw new IOException("more than " + BLOCKS + " JVMs run tests");
            }
            claim = listen(LEAST + block * BLOCK_PORTS);
        }
        List<HostPort> free = new ArrayList<>();
        for (int tried = 1; free.size() < count; tried++) {
            if (tried == BLOCK_PORTS) {
                throw new IOException("too few ports above " + claim.getLocalPort() + " are free");
            }
            try (ServerSocket socket = listen(claim.getLocalPort() + 1 + allocated++ % (BLOCK_PORTS - 1))) {
                if (socket != null) {
                    free.add(new HostPort(socket.getInetAddress().getHostAddress(), socket.getLocalPort()));
                }
            }
        }
        return free;
    }

    /** Returns null if the port is taken. */
    private static ServerSocket listen(int port) throws IOException {
        try {
            return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
        } catch (BindException taken) {
            return null;
        }
    }
}

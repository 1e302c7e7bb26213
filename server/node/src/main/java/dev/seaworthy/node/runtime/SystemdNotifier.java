package dev.seaworthy.node.runtime;

import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Sends a service's readiness to systemd. Not part of the supported API. */
public final class SystemdNotifier {
    private SystemdNotifier() {}

    /**
     * Sends {@code READY=1} from this process. The JDK has no Unix datagram sockets, so this uses Netty's library. If
     * that cannot be loaded, as from a {@code /tmp} that is mounted {@code noexec}, it runs {@code systemd-notify},
     * which needs {@code NotifyAccess=all}.
     *
     * @param address the value of {@code NOTIFY_SOCKET}: a path, or an abstract name after an at sign
     */
    public static void sendReady(String address) throws IOException {
        if (!Epoll.isAvailable()) {
            sendThroughCommand(address);
            return;
        }
        byte[] message = "READY=1".getBytes(StandardCharsets.US_ASCII);
        Socket socket = Socket.newSocketDomainDgram();
        try {
            socket.connect(new DomainSocketAddress(address.replaceFirst("^@", "\0")));
            if (socket.write(ByteBuffer.allocateDirect(message.length).put(message), 0, message.length) == 0) {
                throw new IOException("its queue is full");
            }
        } finally {
            socket.close();
        }
    }

    static void sendThroughCommand(String address) throws IOException {
        ProcessBuilder command = new ProcessBuilder("systemd-notify", "--ready").redirectErrorStream(true);
        command.environment().put("NOTIFY_SOCKET", address);
        Process process = command.start();
        try (InputStream output = process.getInputStream()) {
            String said = new String(output.readAllBytes(), StandardCharsets.UTF_8);
            if (process.onExit().join().exitValue() != 0) {
                throw new IOException("systemd-notify has failed: " + said.strip());
            }
        }
    }
}

package dev.seaworthy.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SystemdNotifierTest {
    @TempDir
    Path home;

    @Test
    @Timeout(60)
    void readinessArrivesThroughTheCommandToo() throws Exception {
        assumeTrue(Epoll.isAvailable() && Files.exists(Path.of("/usr/bin/systemd-notify")), "needs Linux and systemd");
        String address = home.resolve("notify").toString();
        assertThrows(IOException.class, () -> SystemdNotifier.sendThroughCommand(address));
        Socket manager = Socket.newSocketDomainDgram();
        try {
            manager.bind(new DomainSocketAddress(address));
            FutureTask<Void> sending = new FutureTask<>(() -> {
                SystemdNotifier.sendThroughCommand(address);
                return null;
            });
            new Thread(sending).start();
            // The command waits until its messages have been read.
            ByteBuffer messages = ByteBuffer.allocateDirect(1024);
            while (!sending.isDone()) {
                messages.position(messages.position() + manager.read(messages, messages.position(), messages.limit()));
                Thread.sleep(10);
            }
            sending.get();
            assertTrue(
                    StandardCharsets.US_ASCII.decode(messages.flip()).toString().startsWith("READY=1"));
        } finally {
            manager.close();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void readinessArrivesAtAPathOrAnAbstractName(boolean isAbstract) throws IOException {
        assumeTrue(Epoll.isAvailable(), "needs Netty's library for Linux");
        Path name = home.resolve("notify");
        String variable = (isAbstract ? "@" : "") + name;
        assertThrows(IOException.class, () -> SystemdNotifier.sendReady(variable));
        Socket manager = Socket.newSocketDomainDgram();
        try {
            manager.bind(new DomainSocketAddress((isAbstract ? "\0" : "") + name));
            SystemdNotifier.sendReady(variable);
            ByteBuffer message = ByteBuffer.allocateDirect(64);
            message.limit(manager.read(message, 0, message.capacity()));
            assertEquals("READY=1", StandardCharsets.US_ASCII.decode(message).toString());
        } finally {
            manager.close();
        }
    }
}

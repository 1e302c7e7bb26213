package dev.seaworthy.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SystemdNotifierTest {
    @TempDir
    Path home;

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

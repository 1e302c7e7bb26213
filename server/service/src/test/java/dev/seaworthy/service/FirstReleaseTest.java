package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.Identity;
import dev.seaworthy.node.transport.NettyTransport;
import dev.seaworthy.node.transport.TransportOptions;
import dev.seaworthy.node.transport.TransportSecurity;
import dev.seaworthy.storage.DataDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Release 0.1.0 skips commands that it does not know, so it must never get to apply a log that has some. */
@Timeout(60)
class FirstReleaseTest {
    @TempDir
    Path home;

    @Test
    void memberWithoutTheCapabilitiesOfAServerIsRefused() throws Exception {
        try (Servers servers = new Servers(home, 1, Duration.ofSeconds(20))) {
            servers.awaitLeader();
            assertEquals("upgrade it", refusalOfAnOlderMember(servers).replaceFirst(".*: ", ""));
        }
    }

    /** Connects with the capabilities of release 0.1.0. Returns why that is refused; empty if it is not. */
    private static String refusalOfAnOlderMember(Servers servers) throws Exception {
        try (NettyTransport older = new NettyTransport(
                new Identity(Servers.CLUSTER, new Member(2, 2), Capabilities.ALL),
                HostPort.anyLoopback(),
                TransportSecurity.LOOPBACK,
                TransportOptions.DEFAULT,
                frame -> true)) {
            older.addresses(Map.of(1L, servers.peer(1)));
            older.stayConnected(
                    List.of(DataDirectory.identityOf(servers.data(1)).member()));
            while (older.status().connected() == 0) {
                for (var peer : older.status().peers()) {
                    if (!peer.trouble().isEmpty()) {
                        return peer.trouble();
                    }
                }
                Servers.pause();
            }
            return "";
        }
    }
}

package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.node.RaftNode;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.net.GrpcEndpoints;
import io.grpc.ManagedChannel;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests a member in a process that may open few files, with more clients than that. */
@Timeout(120)
@Tag("e2e")
@EnabledOnOs(value = OS.LINUX, disabledReason = "limits file descriptors with ulimit")
class FewFilesTest {
    private static final int FILES_MAX = 300;
    /** The client's part of the handshake of HTTP/2: a fixed text, and empty settings. */
    private static final byte[] HANDSHAKE =
            "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0".getBytes(StandardCharsets.ISO_8859_1);
    /** With values of a megabyte, the log goes on in another file after 32 writes. */
    private static final int WRITES = 40;

    private static final int MEGABYTE = 1 << 20;

    @Test
    void clientsCannotExhaustTheFileDescriptorsThatTheLogNeeds(@TempDir Path home) throws Exception {
        Process member = new ProcessBuilder(
                        "sh",
                        "-c",
                        "ulimit -n " + FILES_MAX + " && exec \"$@\"",
                        "sh",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                        Alone.class.getName(),
                        home.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        List<Socket> clients = new ArrayList<>();
        ManagedChannel channel = null;
        try (BufferedReader out =
                new BufferedReader(new InputStreamReader(member.getInputStream(), StandardCharsets.UTF_8))) {
            HostPort address = HostPort.parse(out.readLine());
            channel = GrpcEndpoints.connect(address, Optional.empty());
            write(channel);
            for (int i = 0; i < FILES_MAX; i++) {
                clients.add(greeted(address));
            }
            for (int i = 0; i < WRITES; i++) {
                write(channel);
            }
            assertTrue(member.isAlive());
        } finally {
            if (channel != null) {
                channel.shutdownNow();
            }
            for (Socket client : clients) {
                client.close();
            }
            member.destroyForcibly();
        }
    }

    private static void write(ManagedChannel channel) {
        PutRequest put = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("key"))
                .setValue(ByteString.copyFrom(new byte[MEGABYTE]))
                .build();
        assertTrue(KVGrpc.newBlockingStub(channel)
                .withDeadlineAfter(60, TimeUnit.SECONDS)
                .put(put)
                .hasHeader());
    }

    /** Connects as a client that then does nothing; it may be refused. */
    private static Socket greeted(HostPort address) throws IOException {
        Socket client = new Socket(address.host(), address.port());
        client.setSoTimeout(60_000);
        try {
            client.getOutputStream().write(HANDSHAKE);
            int first = client.getInputStream().read();
            assertTrue(first <= 0, "the length of a frame of settings, or the end");
        } catch (java.net.SocketException refused) {
            // Also an answer.
        }
        return client;
    }

    /** A cluster of one member. */
    static final class Alone {
        public static void main(String[] home) throws Exception {
            Path data = Path.of(home[0], "data");
            Member self = new Member(1, 11);
            RaftNode.format(data, 77, self, Configuration.ofVoters(List.of(self)));
            KvServer server = KvServer.start(Servers.alone(data));
            System.out.println(server.clientAddress());
            throw new AssertionError(server.awaitHalt());
        }
    }
}

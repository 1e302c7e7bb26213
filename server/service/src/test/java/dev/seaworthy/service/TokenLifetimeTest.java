package dev.seaworthy.service;

import static dev.seaworthy.service.AnyMethod.OK;
import static dev.seaworthy.service.AnyMethod.outcome;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.etcd.LeaseGrpc;
import dev.seaworthy.etcd.LeaseLeasesRequest;
import io.grpc.Channel;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tokens expire only when they are not used. */
@Timeout(60)
@Tag("e2e")
class TokenLifetimeTest {

    /** By then an unused token has expired, even after one extension. */
    private static final long UNUSED_NANOS = Duration.ofSeconds(8).toNanos();

    @TempDir
    Path home;

    @Test
    void tokenInUseStaysValidAtEveryMemberAndAnUnusedOneExpires() throws Exception {
        try (Servers servers = new Servers(home, 3, Duration.ofSeconds(20))) {
            for (long node = 1; node <= 3; node++) {
                servers.stop(node);
                servers.start(node, it -> it.api = ApiOptions.DEFAULT.withAuthTokenTtl(Duration.ofSeconds(3)), null);
            }
            long follower = servers.awaitFollower();
            long leader = servers.awaitLeader();
            Channel member = servers.channel(follower);
            Users.add(member, "streaming");
            Users.add(member, "idle");
            Users.enable(member);
            String unary = Users.login(member, "root", "pw");
            String streaming = Users.login(member, "streaming", "pw");
            String idle = Users.login(member, "idle", "pw");
            var stream = AnyMethod.start(Users.withToken(member, streaming), "Lease/LeaseKeepAlive", "ID: 1");

            // Asking whether a token is still valid would be a use of it.
            for (long end = System.nanoTime() + UNUSED_NANOS; System.nanoTime() - end < 0; ) {
                assertEquals(OK, status(Users.withToken(member, unary)));
                assertEquals(OK, stream.next());
                stream.send("ID: 1");
            }
            assertEquals("etcdserver: invalid auth token", status(Users.withToken(member, idle)));

            Channel root = Users.withToken(servers.channel(leader), unary);
            assertEquals(OK, status(root));
            assertEquals(OK, status(Users.withToken(servers.channel(leader), streaming)));
            var leases = LeaseGrpc.newBlockingStub(root).leaseLeases(LeaseLeasesRequest.getDefaultInstance());
            assertEquals(0, leases.getLeasesCount());

            // By now the first extension of root's token has ended, too, unless it was renewed.
            for (long end = System.nanoTime() + UNUSED_NANOS; System.nanoTime() - end < 0; ) {
                assertEquals(OK, status(root));
                Servers.pause();
            }
            assertEquals("etcdserver: invalid auth token", status(Users.withToken(member, streaming)));
            assertEquals(OK, status(Users.withToken(member, unary)));
        }
    }

    private static String status(Channel member) throws Exception {
        return outcome(member, "Maintenance/Status", "");
    }
}

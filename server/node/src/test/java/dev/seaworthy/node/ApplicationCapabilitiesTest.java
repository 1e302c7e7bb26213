package dev.seaworthy.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.PeerStatus;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("e2e")
@Timeout(120)
class ApplicationCapabilitiesTest {
    @TempDir
    Path home;

    @ParameterizedTest
    @ValueSource(ints = {0, 1 << 12, 1 << 15, 0xffe0})
    void leaderSeesExactlyWhatTheApplicationAnnounces(int bits) throws Exception {
        try (Cluster cluster = new Cluster(home)
                .with(it -> it.announcing(bits).requiring(() -> bits))
                .startAll(2)) {
            int seen = Capabilities.NONE;
            while (!Capabilities.have(seen, bits) || seen == Capabilities.NONE) {
                cluster.add(1);
                seen = cluster.node(cluster.leader()).status().get().replica().peers().stream()
                        .mapToInt(PeerStatus::capabilities)
                        .sum();
            }
            assertEquals(bits, seen & ~Capabilities.ALL);
        }
    }
}

package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.LeaseGrantRequest;
import dev.seaworthy.etcd.LeaseGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.kv.members.MemberDirectory;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.server.recovery.FoundingState;
import dev.seaworthy.server.recovery.Standby;
import dev.seaworthy.service.backup.Backup;
import dev.seaworthy.service.backup.MemberData;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** An old cluster at revision 4, and a new one on standby that has begun with its snapshot. */
final class MirroredClusters implements AutoCloseable {

    final KvClient source;
    final KvClient target;
    final KvServer standby;
    private final Path home;
    private final Servers servers;

    MirroredClusters(Path home) throws Exception {
        this.home = home;
        servers = new Servers(home.resolve("old"), 1, Duration.ofSeconds(20));
        source = client(servers.address(1));
        put("first", "1", 0);
        put("first", "2", 0);
        put("held", "x", grant(3, 600));
        CompositeStateMachine state = new CompositeStateMachine(records -> {});
        EntryId last = Standby.begin(state, snapshot(state));
        state.replaceRecords(MemberDirectory.NONE);
        Member only = new Member(7, 70);
        Path data = Files.createDirectory(home.resolve("new")).resolve("data");
        new MemberData(
                        new StoreIdentity(99, only),
                        Configuration.ofVoters(List.of(only)),
                        FoundingState.Start.after(last),
                        state)
                .writeTo(data, LogStoreKind.LEVELDB);
        standby = KvServer.start(Servers.alone(data));
        target = client(standby.clientAddress());
    }

    EntryId snapshot(CompositeStateMachine state) throws IOException {
        Path file = home.resolve("snapshot");
        assertTrue(SnapshotDownload.save(source, file));
        return Backup.read(file, state).last();
    }

    @Override
    public void close() {
        target.close();
        source.close();
        standby.close();
        servers.close();
    }

    static KvClient client(HostPort address) throws IOException {
        return new KvClient(List.of(address), Optional.empty(), Duration.ofSeconds(20));
    }

    long grant(long id, long ttl) {
        LeaseGrantRequest request =
                LeaseGrantRequest.newBuilder().setID(id).setTTL(ttl).build();
        return source.callMutating(LeaseGrpc.getLeaseGrantMethod(), request).getID();
    }

    void put(String key, String value, long lease) {
        source.callMutating(KVGrpc.getPutMethod(), pair(key, value, lease));
    }

    static PutRequest pair(String key, String value, long lease) {
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value))
                .setLease(lease)
                .build();
    }
}

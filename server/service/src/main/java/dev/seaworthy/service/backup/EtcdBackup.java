package dev.seaworthy.service.backup;

import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.service.bolt.BoltStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;

/** A backup in etcd's format, as a stream: a database as {@link EtcdSnapshot} describes it, then its SHA-256. */
public final class EtcdBackup {
    private final BoltStream database;

    /** Computes the size, which takes about as long as writing. */
    public EtcdBackup(StoreView store, BackupOrigin origin) throws IOException {
        database = new BoltStream(writer -> {
            origin.writeTo(writer);
            EtcdSnapshot.write(writer, store);
        });
    }

    /** The size of the stream. */
    public long bytes() {
        return database.bytes() + Backup.CHECKSUM_BYTES;
    }

    /** Writes the stream. */
    public void writeTo(OutputStream out) throws IOException {
        MessageDigest digest = Backup.sha256();
        database.writeTo(new DigestOutputStream(out, digest));
        out.write(digest.digest());
        out.flush();
    }
}

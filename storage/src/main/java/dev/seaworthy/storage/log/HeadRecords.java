package dev.seaworthy.storage.log;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.records.BatchHeader;
import dev.seaworthy.storage.records.ConfigurationRecord;
import dev.seaworthy.storage.records.CorruptionErrors;
import dev.seaworthy.storage.records.KeyLayout;
import dev.seaworthy.storage.records.LogStartRecord;
import dev.seaworthy.storage.records.RecordChecksum;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the records of a store that are not log entries. Without the configuration and the start of the log, the
 * entries mean nothing: if either is unreadable, the store is refused. An unreadable header is only noted.
 */
public final class HeadRecords implements OrderedStore.Visitor {
    private final BatchHeader[] headers = new BatchHeader[BatchHeader.KEPT];
    private Configuration configuration;
    private LogStart start;
    private int startChecksum;
    private String headerDamage;

    /**
     * Adds a record that is not a log entry.
     *
     * @throws AmnesiaException if the configuration or log start record is damaged
     * @throws StoreException if the record has an unknown version or an unknown key
     */
    @Override
    public void pair(byte[] key, byte[] value) {
        if (KeyLayout.isHeaderKey(key)) {
            header(key, value);
            return;
        }
        switch (key.length == 1 ? key[0] : 0) {
            case KeyLayout.LOG_START_PREFIX -> {
                requireSound(key, value, LogStartRecord.VERSION);
                start = LogStartRecord.decode(value);
                startChecksum = RecordChecksum.stored(value);
            }
            case KeyLayout.CONFIGURATION_PREFIX -> {
                requireSound(key, value, ConfigurationRecord.VERSION);
                configuration = ConfigurationRecord.decode(value);
            }
            default -> throw CorruptionErrors.of(key, "is none that this release writes");
        }
    }

    /** @throws AmnesiaException if the configuration or the log start record is missing */
    public void requireComplete() {
        if (configuration == null) {
            throw new AmnesiaException(KeyLayout.describe(KeyLayout.CONFIGURATION) + " is missing");
        }
        BatchHeader newest = newest();
        if (start == null && newest != null && newest.startChecksum() != 0) {
            throw new AmnesiaException(KeyLayout.describe(KeyLayout.LOG_START) + " is missing");
        }
    }

    private static void requireSound(byte[] key, byte[] value, byte version) {
        if (value.length <= RecordChecksum.BYTES || !RecordChecksum.matches(key, value)) {
            throw new AmnesiaException(KeyLayout.describe(key) + " has a wrong checksum");
        }
        if (value[0] != version) {
            throw CorruptionErrors.ofUnknownVersion(key, value[0], version);
        }
    }

    private void header(byte[] key, byte[] value) {
        if (RecordChecksum.isOfOtherVersion(key, value, BatchHeader.VERSION)) {
            throw CorruptionErrors.ofUnknownVersion(key, value[0], BatchHeader.VERSION);
        }
        try {
            headers[key[1]] = BatchHeader.decode(key, value);
        } catch (StoreException e) {
            headerDamage = KeyLayout.describe(key) + " is damaged";
        }
    }

    /** The header of the newest batch; null if none can be read. */
    BatchHeader newest() {
        BatchHeader newest = null;
        for (BatchHeader header : headers) {
            if (header != null && (newest == null || header.sequence() > newest.sequence())) {
                newest = header;
            }
        }
        return newest;
    }

    /** The headers that are chained to the newest one, oldest first. */
    public List<BatchHeader> chained() {
        List<BatchHeader> chained = new ArrayList<>();
        BatchHeader header = newest();
        while (header != null && chained.size() < BatchHeader.KEPT) {
            chained.add(0, header);
            BatchHeader before = headers[(int) ((header.sequence() - 1) % BatchHeader.KEPT)];
            boolean fits = before != null
                    && before.sequence() == header.sequence() - 1
                    && before.hash() == header.previousHash();
            header = fits ? before : null;
        }
        return chained;
    }

    /** What is wrong with the headers; null if nothing is. */
    String headerTrouble() {
        List<BatchHeader> chained = chained();
        if (headerDamage != null || chained.isEmpty()) {
            return headerDamage == null ? "no batch has left a header" : headerDamage;
        }
        BatchHeader oldest = chained.get(0);
        boolean complete = chained.size() == BatchHeader.KEPT || oldest.previousHash() == 0;
        return complete
                ? null
                : "batch " + (oldest.sequence() - 1) + ", which batch " + oldest.sequence() + " followed, is gone";
    }

    Configuration configuration() {
        return configuration;
    }

    /** Where the log begins; null if it was never compacted. */
    LogStart start() {
        return start;
    }

    /** The checksum of the log start record; 0 if there is none. */
    int startChecksum() {
        return startChecksum;
    }

    /** The entry right before the first one of the log. */
    public EntryId base() {
        return start == null ? EntryId.ZERO : start.base();
    }

    /** The last entry that the snapshot covers; {@link EntryId#ZERO} where there is none. */
    EntryId covered() {
        return start == null ? EntryId.ZERO : start.snapshot().last();
    }
}

package dev.seaworthy.storage.records;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.entry.ConfigurationCodec;
import dev.seaworthy.storage.StoreException;
import java.util.Arrays;

/**
 * The record of the configuration that the store was initialized with, written once; {@link Configuration#NONE} for a
 * node that has yet to join a cluster:
 *
 * <pre>
 *   0       version, 1
 *   1..     the configuration as {@link ConfigurationCodec} writes it
 *   last 4  CRC32C over the key and all of the above
 * </pre>
 */
public final class ConfigurationRecord {
    public static final byte VERSION = 1;
    private static final int CONFIGURATION_AT = 1;
    private static final int OVERHEAD_BYTES = CONFIGURATION_AT + RecordChecksum.BYTES;

    private ConfigurationRecord() {}

    /** Encodes a configuration. */
    public static byte[] encode(Configuration configuration) {
        byte[] body = ConfigurationCodec.encode(configuration);
        byte[] value = new byte[OVERHEAD_BYTES + body.length];
        value[0] = VERSION;
        System.arraycopy(body, 0, value, CONFIGURATION_AT, body.length);
        RecordChecksum.close(KeyLayout.CONFIGURATION, value);
        return value;
    }

    /**
     * Decodes a configuration.
     *
     * @throws StoreException if it is damaged or of an unknown version
     */
    public static Configuration decode(byte[] value) {
        RecordChecksum.check(KeyLayout.CONFIGURATION, value, VERSION, OVERHEAD_BYTES);
        byte[] body = Arrays.copyOfRange(value, CONFIGURATION_AT, value.length - RecordChecksum.BYTES);
        try {
            return ConfigurationCodec.decode(body);
        } catch (IllegalArgumentException e) {
            throw CorruptionErrors.of(KeyLayout.CONFIGURATION, "has a sound checksum over impossible contents", e);
        }
    }
}

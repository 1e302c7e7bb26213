package dev.seaworthy.client;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.zip.CRC32;
import org.jetbrains.annotations.ApiStatus;

/**
 * Maps keys to the groups 1 to {@code groups}. The group of a key is {@code 1 + crc32(text) % groups}, with the
 * unsigned CRC-32 of zlib over the key's text in UTF-8. No release will change that, because stored data depends on it.
 *
 * <p>Immutable and deterministic.
 *
 * @param groups must be the same in all clients
 */
public record KeyRouter(int groups) {
    /** @throws IllegalArgumentException if the number is not positive */
    public KeyRouter {
        if (groups < 1) {
            throw new IllegalArgumentException("keys need at least 1 group, not " + groups);
        }
    }

    /** The id of this key's group. */
    public long groupOf(String key) {
        return 1 + hashOf(key) % groups;
    }

    /** The unsigned CRC-32 of a key. Public for the typed API, not for applications. */
    @ApiStatus.Internal
    public static long hashOf(String key) {
        CRC32 hash = new CRC32();
        hash.update(key.getBytes(StandardCharsets.UTF_8));
        return hash.getValue();
    }

    /** The same for the text of a number in decimal. */
    public long groupOf(long key) {
        return groupOf(Long.toString(key));
    }

    /** The same for the text of a UUID, in lower case and with hyphens. */
    public long groupOf(UUID key) {
        return groupOf(key.toString());
    }
}

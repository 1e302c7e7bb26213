package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.codec.Decoder;
import dev.seaworthy.typed.codec.Fields;
import dev.seaworthy.typed.codec.InvalidValueException;
import dev.seaworthy.typed.codec.Json;
import dev.seaworthy.typed.store.Rows;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * The replies to the commands with an idempotency key, as one transaction sees them.
 *
 * <p>Each new key deletes a few expired ones, so no timer is needed. A key is never deleted early: when the keys have
 * used up their memory, new ones are refused.
 */
record IdempotencyKeys(RuntimeOptions.KeyRetention retention, OpenTransaction tx) {
    /** By key: when it expires (64 bits), the digest of its call (128), and the reply without its position. */
    static final TableFormat<String, String> REPLIES = TableFormat.own("#keys", String.class);

    /** The same keys, after the time at which they expire. Each value is the size of both rows. */
    static final TableFormat<Expiry, Long> EXPIRIES =
            new TableFormat<>(Table.of("#expiries", Expiry.class, Long.class));

    /** Its only row is the sum of those sizes. */
    static final TableFormat<String, Long> TOTAL = TableFormat.own("#keyBytes", Long.class);

    /** By key, the key by which its call was routed, if it was. */
    static final TableFormat<String, String> ROUTES = TableFormat.own("#keyRoutes", String.class);

    private static final int HEADER_BYTES = 3 * Long.BYTES;
    private static final int DELETED_PER_KEY_MAX = 16;

    record Expiry(long epochMillis, String key) {}

    /**
     * The reply that makes running the rules unnecessary; null if the key is new. A call with neither digest is
     * refused, also that of another caller: keys of its own would execute twice what two processes repeat.
     */
    byte[] replyTo(String key, byte[] digest, byte[] digestWithCaller, long position) {
        byte[] row = tx.read(REPLIES.encodeKey(key));
        if (row == null || ByteBuffer.wrap(row).getLong() <= now()) {
            return null;
        } else if (!hasDigest(row, digest) && !hasDigest(row, digestWithCaller)) {
            return Reply.ofRefusal(
                    position,
                    Reply.KEY_IN_USE,
                    "its idempotency key belongs to an earlier call with another method, arguments or caller");
        }
        return Reply.withPosition(position, Arrays.copyOfRange(row, HEADER_BYTES, row.length));
    }

    private static boolean hasDigest(byte[] row, byte[] digest) {
        return Arrays.equals(row, Long.BYTES, HEADER_BYTES, digest, 0, digest.length);
    }

    private long now() {
        return tx.now().toEpochMilli();
    }

    /** Empty components of later versions are omitted, so an upgrade keeps the digest. */
    static byte[] digestOf(Request request) {
        return bytesOf(new Digest()
                .add(new Request(request.invocation())
                        .encode(Decoder.ANY_VERSION)
                        .bytes()));
    }

    static byte[] withCaller(byte[] digest, String caller) {
        return bytesOf(new Digest().add(digest).add(caller.getBytes(StandardCharsets.UTF_8)));
    }

    private static byte[] bytesOf(Digest digest) {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(digest.high())
                .putLong(digest.low())
                .array();
    }

    /** The reason if there is no memory for another key. */
    Optional<String> objectionToNewKey() {
        long bytesMax = RuntimeOptions.bytesMax(retention.bytesMax(), tx.rows());
        return tx.get(TOTAL, "").orElse(0L) >= bytesMax && expired(1).isEmpty()
                ? Optional.of("the memory for idempotency keys, which Service.withKeyRetention sets, exceeds the limit"
                        + " of " + bytesMax + " bytes")
                : Optional.empty();
    }

    private QueueHead head() {
        return QueueHead.of(tx, EXPIRIES, "");
    }

    private List<Expiry> expired(int countMax) {
        return head().scan(tx.sourceOf(EXPIRIES))
                .before(new Expiry(now() + 1, ""))
                .keys()
                .limit(countMax)
                .toList();
    }

    /** Deletes a few of the keys that have expired. */
    void deleteExpired() {
        List<Expiry> expired = expired(DELETED_PER_KEY_MAX);
        expired.forEach(this::delete);
        if (!expired.isEmpty()) {
            head().advanceTo(Rows.successor(EXPIRIES.encodeKey(expired.getLast())));
        }
    }

    static Json itemOf(String key, byte[] row) {
        return Json.object(
                "idempotencyKey",
                key,
                "expires",
                Instant.ofEpochMilli(ByteBuffer.wrap(row).getLong()),
                "digest",
                Base64.getEncoder().encodeToString(Arrays.copyOfRange(row, Long.BYTES, HEADER_BYTES)),
                "reply",
                new Json("[" + Json.ofEncoded(Arrays.copyOfRange(row, HEADER_BYTES + 1, row.length))));
    }

    /** Stores such an item, and returns the key of its row. */
    byte[] write(Fields item) {
        String key =
                item.allowOnly("idempotencyKey", "expires", "digest", "reply").get("idempotencyKey", String.class);
        byte[] digest = item.get("digest", byte[].class);
        List<Json> reply = item.get("reply").elements("the field reply");
        if (key.length() > Request.KEY_LENGTH_MAX
                || digest.length != HEADER_BYTES - Long.BYTES
                || reply.size() != 2
                || !reply.get(0).text().matches("\"[^\"]+\"")) {
            throw new InvalidValueException("was changed: restore its line, or remove it").in("the idempotency key");
        }
        Expiry expiry = new Expiry(ItemWriter.timeOf(item, "expires").toEpochMilli(), key);
        store(expiry, digest, Json.of(List.of(0, reply.get(0), reply.get(1))).bytes());
        return REPLIES.encodeKey(key);
    }

    void store(String key, byte[] digest, byte[] reply) {
        store(new Expiry(now() + retention.millis(), key), digest, reply);
    }

    /** @param routingKey that of the call which has just been stored; null if it has none */
    void route(String key, String routingKey) {
        if (routingKey != null) {
            tx.write(ROUTES.encodeKey(key), ROUTES.values.encode(routingKey, 1));
        }
    }

    private void store(Expiry expiry, byte[] digest, byte[] reply) {
        String key = expiry.key();
        byte[] earlier = tx.read(REPLIES.encodeKey(key));
        if (earlier != null) {
            delete(new Expiry(ByteBuffer.wrap(earlier).getLong(), key));
        }
        deleteExpired();
        byte[] rest = Reply.withoutPosition(reply);
        byte[] row = ByteBuffer.allocate(HEADER_BYTES + rest.length)
                .putLong(expiry.epochMillis())
                .put(digest)
                .put(rest)
                .array();
        byte[] expiryKey = EXPIRIES.encodeKey(expiry);
        long bytes = bytesOf(row, expiryKey);
        tx.write(REPLIES.encodeKey(key), row);
        tx.write(expiryKey, EXPIRIES.values.encode(bytes, 1));
        head().onAdded(expiryKey);
        new Counters(tx).add(TOTAL, "", bytes);
    }

    /** What a key counts as. */
    static long bytesOf(byte[] reply, byte[] expiryKey) {
        return reply.length + 2L * (expiryKey.length + Rows.OVERHEAD_BYTES);
    }

    private void delete(Expiry expiry) {
        new Counters(tx).add(TOTAL, "", -tx.get(EXPIRIES, expiry).orElse(0L));
        tx.write(EXPIRIES.encodeKey(expiry), null);
        tx.write(REPLIES.encodeKey(expiry.key()), null);
        tx.write(ROUTES.encodeKey(expiry.key()), null);
    }
}

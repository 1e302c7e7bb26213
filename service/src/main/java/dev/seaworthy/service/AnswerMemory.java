package dev.seaworthy.service;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The memory for answers to clients, bounded per connection and in total. An answer has its place from before it is
 * built until its client has taken it. Those that find no room wait for their turn, one connection after another.
 *
 * <p>Small answers have a half of their own, so that they never wait for large ones. An answer that exceeds a bound by
 * itself gets its place when there is no other one. Thread-safe.
 */
final class AnswerMemory {
    /** How much the answers of one connection may occupy. */
    static final long CONNECTION_BYTES_MAX = partOfHeap(16, 8L << 20, 64L << 20);

    /** The largest answer to a range that is built as a whole: a connection's share of the memory for large answers. */
    static final long BUILT_BYTES_MAX = CONNECTION_BYTES_MAX / 2;

    /** How much all answers may occupy. */
    static final long BYTES_MAX = partOfHeap(4, 32L << 20, 512L << 20);

    /**
     * An answer up to this size needs no place: its call occupies more than that by itself. Otherwise, clients that do
     * not read their answers could make the outcome of everyone's writes unknown.
     */
    static final long FREE_BYTES = 1L << 10;

    /** The size of the largest answer that counts as small. */
    static final long SMALL_BYTES = 64L << 10;

    // This object's lock also guards everything below.
    private final Half small;
    private final Half large;

    AnswerMemory(long connectionBytesMax, long bytesMax) {
        small = new Half(connectionBytesMax / 2, bytesMax / 2);
        large = new Half(connectionBytesMax / 2, bytesMax / 2);
    }

    private static long partOfHeap(int part, long least, long most) {
        return Math.min(most, Math.max(least, Runtime.getRuntime().maxMemory() / part));
    }

    /** What all answers occupy now. */
    synchronized long bytes() {
        return small.bytes + large.bytes;
    }

    /** A client's connection. */
    static final class Connection {
        private final Share small = new Share();
        private final Share large = new Share();
    }

    /** What the answers of one connection occupy of one half, and those that wait for room in it. */
    private static final class Share {
        private long bytes;
        private final ArrayDeque<Place> waiting = new ArrayDeque<>();
    }

    private static final class Half {
        private final long shareMax;
        private final long bytesMax;
        private long bytes;
        /** The connections whose answers wait, in the order of their turns. */
        private final Set<Share> waiting = new LinkedHashSet<>();
        /** Whether an answer waits for those of other connections to go. Nobody may overtake it. */
        private boolean crowded;

        Half(long shareMax, long bytesMax) {
            this.shareMax = shareMax;
            this.bytesMax = bytesMax;
        }

        boolean occupy(Share share, long size) {
            if (crowded || share.bytes > 0 && share.bytes + size > shareMax) {
                return false;
            }
            crowded = bytes > 0 && bytes + size > bytesMax;
            if (!crowded) {
                share.bytes += size;
                bytes += size;
            }
            return !crowded;
        }

        /** Frees room and gives it to answers that wait. Returns what they want to do next. */
        List<Runnable> free(Share of, long size) {
            of.bytes -= size;
            bytes -= size;
            crowded = false;
            if (waiting.isEmpty()) {
                return List.of();
            }
            List<Runnable> ready = new ArrayList<>();
            for (Share share : List.copyOf(waiting)) {
                int before = ready.size();
                while (!share.waiting.isEmpty() && occupy(share, share.waiting.peek().size)) {
                    ready.add(share.waiting.remove().admitted());
                }
                boolean served = ready.size() > before;
                if (served || share.waiting.isEmpty()) {
                    waiting.remove(share);
                }
                if (!share.waiting.isEmpty()) {
                    waiting.add(share);
                }
            }
            return ready;
        }
    }

    /** The place of one call's answer. */
    final class Place {
        private final Connection connection;
        /** What the answer occupies, or needs if it waits. */
        private long size;
        /** What to do when there is room; null if the answer does not wait. */
        private Runnable next;

        private boolean ended;

        Place(Connection connection) {
            this.connection = connection;
        }

        /** Takes the place if there is room for it now, it has been taken before, or the call has ended. */
        boolean take(long bytes) {
            synchronized (AnswerMemory.this) {
                Half half = halfFor(bytes);
                boolean crowded = half.crowded;
                boolean taken = occupy(bytes);
                // This answer does not wait, so nobody has to let it go first.
                half.crowded = crowded;
                return taken;
            }
        }

        private boolean occupy(long bytes) {
            if (ended || size > 0 || bytes <= FREE_BYTES) {
                return true;
            }
            Share share = shareFor(bytes);
            if (!share.waiting.isEmpty() || !halfFor(bytes).occupy(share, bytes)) {
                return false;
            }
            size = bytes;
            return true;
        }

        /**
         * Takes the place as soon as there is room for it, and then runs {@code work}: now, or on the thread that makes
         * room. Never runs it if the call ends while it waits.
         */
        void await(long bytes, Runnable work) {
            synchronized (AnswerMemory.this) {
                if (!occupy(bytes)) {
                    size = bytes;
                    next = work;
                    Share share = shareFor(bytes);
                    share.waiting.add(this);
                    halfFor(bytes).waiting.add(share);
                    return;
                }
            }
            work.run();
        }

        private Runnable admitted() {
            Runnable work = next;
            next = null;
            return work;
        }

        /** Frees the place, because the client has taken the answer or has gone. */
        void free() {
            List<Runnable> ready;
            synchronized (AnswerMemory.this) {
                ended = true;
                Share share = shareFor(size);
                boolean waited = next != null;
                if (waited) {
                    share.waiting.remove(this);
                    next = null;
                }
                ready = halfFor(size).free(share, waited ? 0 : size);
                size = 0;
            }
            ready.forEach(Runnable::run);
        }

        private Half halfFor(long bytes) {
            return bytes > SMALL_BYTES ? large : small;
        }

        private Share shareFor(long bytes) {
            return bytes > SMALL_BYTES ? connection.large : connection.small;
        }
    }
}

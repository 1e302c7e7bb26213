package dev.seaworthy.torture;

import dev.seaworthy.service.remote.KvClientException;
import java.util.function.Supplier;

/**
 * The operations of the traffic, on members or on hosts. Null stands for an absent value. For one thread.
 *
 * <p>Every operation throws {@link CallFailedException} if it is not acknowledged.
 */
interface StoreClient extends AutoCloseable {
    String get(String key);

    void put(String key, String value);

    /** Returns the previous value. */
    String delete(String key);

    /** Sets the value if it is the expected one. */
    Swap compareAndSet(String key, String expected, String value);

    @Override
    void close();

    /** @param actual the value that was found instead, if it has not succeeded */
    record Swap(boolean succeeded, String actual) {}

    /** An operation was not acknowledged. */
    final class CallFailedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        final boolean mayHaveEffect;

        CallFailedException(Throwable cause, boolean mayHaveEffect) {
            super(cause.getMessage(), cause);
            this.mayHaveEffect = mayHaveEffect;
        }

        static <T> T translate(Supplier<T> call) {
            try {
                return call.get();
            } catch (KvClientException e) {
                throw new CallFailedException(e, e.kind() == KvClientException.Kind.UNKNOWN);
            }
        }
    }
}

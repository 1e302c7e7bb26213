package dev.seaworthy.kv;

/**
 * A query that a user has sent. It is answered if the user may read that in the state that answers.
 *
 * @param query not a {@code UserQuery} itself
 */
public record UserQuery(Identity by, KvQuery query) implements KvQuery {
    public UserQuery {
        if (query instanceof UserQuery) {
            throw new IllegalArgumentException("one query of two users");
        }
    }
}

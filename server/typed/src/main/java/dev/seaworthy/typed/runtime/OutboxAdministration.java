package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.Query;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The methods through which a relay empties the outboxes. */
public interface OutboxAdministration {
    /** The only caller that may use them: a server's own handle, or another host. */
    String RELAY = "root";

    /**
     * The messages that are delivered in order.
     *
     * @param group the other group; 0 for a system outside
     */
    record Channel(String outbox, long group) {}

    /**
     * @param id increases within its channel. It is at least the time of its call in microseconds, so that a group that
     *     was restored from a backup does not use the ids of its lost messages again
     * @param previous the id of the message before it; 0 for the first
     * @param version the lowest one that can read it
     * @param json the value, or the request for another group
     */
    record Message(long id, long previous, UUID uuid, int version, String json) {}

    /** The channels in which messages wait. */
    @Query
    List<Channel> $channels();

    /** The first messages of a channel. */
    @Query
    List<Message> $messages(Channel channel);

    /**
     * Removes the messages up to an id.
     *
     * @param isRejected whether that last one has had no effect, so that its callback is due
     */
    void $acknowledge(Channel channel, long id, boolean isRejected);

    /**
     * Lets the messages from and to other groups wait for so long from now; 0 ends that. For administrators.
     *
     * @param isOfRestore whether it may change a hold without an end, which is otherwise rejected
     * @return a digest of what this group has received; empty if the service has no outbox for groups
     */
    Optional<Long> $hold(long millis, boolean isOfRestore);

    /**
     * Executes the message of another group, unless that was done before. Returns false if it has had no effect. That
     * is remembered for the last 1,000 such messages of each sender.
     *
     * @param from names the sender
     */
    boolean $receive(Channel from, Message message);
}

package dev.seaworthy.sim.client;

import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvQuery;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.UserQuery;
import dev.seaworthy.kv.codec.KvCodec;

/**
 * An operation of one client of the key-value store that is about a user, or about a key that may belong to one. No
 * other kind of operation writes these keys.
 *
 * @param client the number of the client, from 1
 * @param number the number of the operation among the client's, from 0
 * @param request the kind of request
 * @param command what it does; null for a read
 * @param query what it reads; null for a command
 */
record SpecialOperation(int client, long number, ClientRequest.Kind request, KvCommand command, KvQuery query)
        implements ClientOperation {
    SpecialOperation(int client, long number, KvCommand command) {
        this(client, number, ClientRequest.Kind.PROPOSAL, command, null);
    }

    @Override
    public boolean isRecorded() {
        return request != ClientRequest.Kind.LOCAL_READ;
    }

    @Override
    public boolean isAboutAll() {
        return true;
    }

    @Override
    public byte[] encode() {
        return isRead() ? KvCodec.encodeQuery(query) : KvCodec.encode(command);
    }

    @Override
    public String function() {
        throw new IllegalStateException(this + " is not part of the history");
    }

    @Override
    public Object output(Object answer) {
        throw new IllegalStateException(this + " is not part of the history");
    }

    @Override
    public String describe() {
        if (command != null) {
            return CommandFormatter.of(command);
        }
        UserQuery users = (UserQuery) query;
        return users.by().user() + ": " + (isRecorded() ? "get " : "local get ") + ((Range) users.query()).keys();
    }

    @Override
    public String toString() {
        return name() + " " + describe();
    }
}

package dev.seaworthy.sim.client;

/**
 * Opens a session. Not part of the history, and invisible to the state machine.
 *
 * @param client the number of the client, from 1
 * @param number a negative number, different for each session that the client asks for
 */
record SessionOpening(int client, long number) implements ClientOperation {
    SessionOpening {
        if (number >= 0) {
            throw new IllegalArgumentException("operation " + number + " opens no session");
        }
    }

    @Override
    public ClientRequest.Kind request() {
        return ClientRequest.Kind.PROPOSAL;
    }

    @Override
    public byte[] encode() {
        throw new IllegalStateException("the sessions answer this, not the state machine");
    }

    @Override
    public boolean isRecorded() {
        return false;
    }

    @Override
    public String function() {
        return "open";
    }

    @Override
    public Object output(Object answer) {
        return null;
    }

    @Override
    public String describe() {
        return "open";
    }

    @Override
    public String toString() {
        return name() + " " + describe();
    }
}

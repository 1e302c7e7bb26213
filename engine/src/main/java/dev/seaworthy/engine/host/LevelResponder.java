package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.Member;
import java.io.DataInputStream;

/**
 * Answers the question for this replica's protocol level. A {@code RaftNode} of release 0.6.0 sends most
 * {@link ExtensionMessage}s only to those that have answered it.
 */
final class LevelResponder implements ReplicaExtension {
    private static final int LEVEL = 1;

    private ExtensionHost host;

    @Override
    public void start(ExtensionHost started) {
        host = started;
    }

    @Override
    public void onMessage(Member from, ExtensionMessage type, DataInputStream body) {
        if (type == ExtensionMessage.LEVEL_REQUEST) {
            host.send(from, ExtensionMessage.LEVEL_REPLY, out -> out.writeInt(LEVEL));
        }
    }
}

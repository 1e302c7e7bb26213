package dev.seaworthy.engine.host;

/** The types of messages between {@link ReplicaExtension}s. Their order is part of the wire format. */
public enum ExtensionMessage {
    /** The leader asks which version of the application a member supports. */
    VERSION_REQUEST,
    /** The answer to that. */
    VERSION_REPLY,
    /** A member asks the leader for a checkpoint, or to keep it. */
    MANIFEST_REQUEST,
    /** The list of a checkpoint's files. */
    MANIFEST_REPLY,
    /** A member asks for a block of one of them. */
    BLOCK_REQUEST,
    /** The block's hash and, unless the member has it, its content. */
    BLOCK_REPLY
}

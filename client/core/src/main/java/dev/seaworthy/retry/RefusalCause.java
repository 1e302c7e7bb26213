package dev.seaworthy.retry;

/** Why a request was refused, as far as a caller acts on that. Servers send the names, so these never change. */
public enum RefusalCause {
    TOO_LARGE,

    /** The group does not exist, or was deleted. */
    NO_SUCH_GROUP,

    /** A call for members has reached a host, or the reverse. */
    OTHER_SERVER,

    /** The cluster has authentication enabled, and the client has no user. */
    NO_USER,
    OTHER
}

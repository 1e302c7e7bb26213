package dev.seaworthy.retry;

/** Why a request was refused, as far as a caller acts on that. */
public enum RefusalCause {
    TOO_LARGE,
    /** The group does not exist, or was deleted. */
    NO_SUCH_GROUP,
    OTHER
}

package dev.seaworthy.engine.catalog;

import java.util.Arrays;

/** The exact outcome of a request to create, place or delete a group. Immutable. */
public sealed interface GroupOutcome {
    /** The catalog has committed the request. The hosts carry it out, also across crashes. */
    record Done() implements GroupOutcome {}

    /** The request was not executed and never will be. */
    record Refused(long groupId, Cause cause) implements GroupOutcome {
        /** What is wrong and the remedy, without a final period. */
        public String sentence() {
            return "group " + groupId + " " + cause.sentence;
        }
    }

    /** The catalog has not answered in time. The request may have been executed, may yet be, or may never be. */
    record Unknown() implements GroupOutcome {}

    /** Why a request was refused. */
    enum Cause {
        DUPLICATE_GROUP(1, "exists already: choose another id"),
        UNKNOWN_GROUP(2, "does not exist: check the id, or create it"),
        GROUP_DELETED(3, "was deleted, and its id cannot be used again: name another group"),
        TOO_MANY_GROUPS(4, "would exceed the limit of groups per host: choose other hosts, or raise groupsPerHostMax"),
        UNKNOWN_HOST(5, "names a node that is not a host of this cluster: check the ids, or add the host first"),
        NO_LEADER(6, "was not changed, because the catalog has no leader: start a majority of the hosts, and retry"),
        OVERLOADED(7, "was not changed, because too many requests wait for the catalog: wait, and retry"),
        STOPPED(8, "was not changed, because this host has stopped: use another one"),
        PLACEMENT_CHANGED(9, "was not changed, because another request has moved it in the meantime: retry");

        /** Identifies it in the catalog's snapshots. */
        final byte code;

        private final String sentence;

        Cause(int code, String sentence) {
            this.code = (byte) code;
            this.sentence = sentence;
        }

        static Cause of(byte code) {
            return Arrays.stream(values())
                    .filter(it -> it.code == code)
                    .findAny()
                    .orElseThrow();
        }
    }
}

package dev.seaworthy.engine.core;

import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** How well a replica could lead, best first. A value's position is its code. Not part of the supported API. */
@ApiStatus.Internal
public enum Fitness {
    /** No fault is known. */
    FIT,
    /** It can lead, but calls would be slow, or members that need a checkpoint would not catch up. */
    IMPAIRED,
    /** It could not serve writes, and would ignore a leadership transfer. */
    UNFIT;

    private static final List<Fitness> BY_CODE = List.of(values());

    /** Its number in messages. */
    public int code() {
        return BY_CODE.indexOf(this);
    }

    /** The inverse of {@link #code}. An unknown code, as from a newer release, means {@link #UNFIT}. */
    public static Fitness of(long code) {
        return code >= 0 && code < BY_CODE.size() ? BY_CODE.get((int) code) : UNFIT;
    }
}

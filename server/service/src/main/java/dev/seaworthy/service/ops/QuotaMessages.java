package dev.seaworthy.service.ops;

import dev.seaworthy.server.port.QuotaUsage;
import java.util.Locale;

/** Describes a store's use of its quota for the log and the status. Stateless. */
public final class QuotaMessages {
    private static final String REMEDY = ". Compact the history ('etcdctl compaction REVISION', or"
            + " --auto-compaction-mode adaptive on all members), delete keys and compact again, or restart the members"
            + " one at a time with a larger heap (-Xmx in SEAWORTHY_JAVA_OPTS)";
    private static final double MEBIBYTE = 1 << 20;

    private QuotaMessages() {}

    /** The level and the sizes, with the remedy if one is needed. */
    public static String describe(QuotaUsage usage) {
        String sizes = String.format(
                Locale.ROOT, "%.1f of %.1f MiB in memory", usage.bytes() / MEBIBYTE, usage.bytesMax() / MEBIBYTE);
        return switch (usage.level()) {
            case OK -> "the store has enough space: " + sizes;
            case NEARLY_FULL -> "the store is nearly full: " + sizes + REMEDY;
            case FULL -> "the store is full and rejects writes that add data (NOSPACE): " + sizes + REMEDY;
        };
    }
}

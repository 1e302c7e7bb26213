package dev.seaworthy.storage.platform;

import java.util.Map;

/** What the operating system's reasons for a failure mean, and what to do about them. */
public final class OsErrorAdvice {
    /** Both "Too many open files" of the process and "Too many open files in system". */
    private static final String NO_DESCRIPTOR = "Too many open files";

    private static final String OTHERWISE = "look at the disk, and at what the kernel's log says about it";
    private static final Map<String, String> REMEDIES = Map.of(
            NO_DESCRIPTOR,
            "raise the limit on open files (ulimit -n, or LimitNOFILE= of a systemd unit)",
            "File too large",
            "raise the limit on the size of files (ulimit -f, or LimitFSIZE= of a systemd unit)",
            "Disk quota exceeded",
            "raise the quota",
            "No space left on device",
            "make room, or free inodes");

    private OsErrorAdvice() {}

    /** What to do about a failure whose message contains the system's reason. */
    public static String remedy(String message) {
        return REMEDIES.entrySet().stream()
                .filter(known -> message.contains(known.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(OTHERWISE);
    }

    /** Whether a failure was caused by a lack of space, or by a limit of the system. It says nothing about the data. */
    public static boolean isLackOfResources(Throwable failure) {
        return REMEDIES.keySet().stream().anyMatch(reason -> hasReason(failure, reason));
    }

    /** Whether a message says that there was no free file descriptor, which passes when others are closed. */
    public static boolean isShortage(String message) {
        return message != null && message.contains(NO_DESCRIPTOR);
    }

    /** Whether a failure was caused by a lack of file descriptors. */
    public static boolean isShortage(Throwable failure) {
        return hasReason(failure, NO_DESCRIPTOR);
    }

    private static boolean hasReason(Throwable failure, String reason) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause.getMessage() != null && cause.getMessage().contains(reason)) {
                return true;
            }
        }
        return false;
    }
}

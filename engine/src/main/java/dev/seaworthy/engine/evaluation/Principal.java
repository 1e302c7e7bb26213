package dev.seaworthy.engine.evaluation;

/**
 * The sender of a call, as a server has authenticated it.
 *
 * @param name empty if it is anonymous
 * @param isRestricted whether the server has administrators, and this is none of them
 */
public record Principal(String name, boolean isRestricted) {
    /** A sender without a name, at a server that lets every client do everything. */
    public static final Principal ANONYMOUS = new Principal("", false);

    /** A server's own process, or another host. */
    public static final Principal ROOT = new Principal("root", false);
}

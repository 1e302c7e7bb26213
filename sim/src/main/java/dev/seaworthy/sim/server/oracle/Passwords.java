package dev.seaworthy.sim.server.oracle;

/** The simulation's password hashes, which are cheap and can be reversed. Stateless. */
public final class Passwords {
    private static final String PREFIX = "hash of ";

    private Passwords() {}

    public static String hash(String password) {
        return PREFIX + password;
    }

    public static boolean matches(String password, String hash) {
        return hash.equals(hash(password));
    }

    /** The password that has this hash; empty if the user has none. */
    public static String of(String hash) {
        return hash.isEmpty() ? "" : hash.substring(PREFIX.length());
    }
}

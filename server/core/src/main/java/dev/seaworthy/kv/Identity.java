package dev.seaworthy.kv;

/**
 * The sender of a request, as authenticated by the member that received it.
 *
 * @param user the name of the user; at least one character
 * @param since the {@link User#since} that the user had then, so that a request is refused if the password has changed
 *     since, or if this is another user with the same name
 */
public record Identity(String user, long since) {
    public Identity {
        User.checkName(user);
    }
}

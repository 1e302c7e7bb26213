package dev.seaworthy.kv;

/**
 * A command that a user has sent. It is executed if the user may do that when it comes out of the log, or if
 * {@linkplain AuthState#enabled permissions do not matter} then.
 *
 * @param command not a {@code UserCommand} itself
 */
public record UserCommand(Identity by, KvCommand command) implements KvCommand {
    public UserCommand {
        if (command instanceof UserCommand) {
            throw new IllegalArgumentException("one command of two users");
        }
    }
}

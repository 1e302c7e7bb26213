package dev.seaworthy.cli.service;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.client.KeyRouter;
import dev.seaworthy.typed.codec.Json;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import picocli.CommandLine.Option;

/** The option with which a command routes by key, as a client of shards does. */
final class GroupsOption {
    @Option(
            names = "--groups",
            paramLabel = "N",
            description = "The service is divided by key among the groups 1 to N. A row goes to the group of its key, "
                    + "and a call to that of its first argument.")
    private Integer count;

    /** Empty if the option is absent. */
    Optional<KeyRouter> router(ServiceOptions options) {
        if (count != null && options.group().isPresent()) {
            throw new BadInputException("give either --group or --groups");
        } else if (count != null && count < 1) {
            throw new BadInputException("--groups is at least 1, not " + count);
        }
        return Optional.ofNullable(count).map(KeyRouter::new);
    }

    /**
     * The group of a key; empty unless it is a string or a whole number.
     *
     * @param isUuid whether the service reads it as one, and thus accepts other spellings than the hashed one
     */
    static OptionalLong groupOf(KeyRouter router, Json key, boolean isUuid) {
        try {
            if (!key.text().startsWith("\"")) {
                return OptionalLong.of(router.groupOf(Long.parseLong(key.text())));
            }
            String text = key.as(String.class, "the key");
            return OptionalLong.of(isUuid ? router.groupOf(UUID.fromString(text)) : router.groupOf(text));
        } catch (IllegalArgumentException malformed) {
            return OptionalLong.empty();
        }
    }
}

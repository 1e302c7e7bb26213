package dev.seaworthy.cli.service;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.client.KeyRouter;
import java.util.OptionalLong;
import java.util.function.ToIntBiFunction;
import picocli.CommandLine.Option;

/** The option with which a command routes by key, as a client of shards does. */
final class GroupsOption {
    @Option(
            names = "--groups",
            paramLabel = "N",
            description = "The service is divided by key among the groups 1 to N. Once it has recorded that number, "
                    + "--all-groups does the same.")
    private Integer count;

    /** Whether the command routes by key. */
    boolean routes(ServiceOptions options) {
        if (count != null && options.group().isPresent()) {
            throw new BadInputException("give either --group or --groups");
        } else if (count != null && count < 1) {
            throw new BadInputException("--groups is at least 1, not " + count);
        }
        return count != null || options.coversAllGroups();
    }

    /**
     * Runs the body of such a command with group 1, after that has named the number of groups, or has not contradicted
     * it. A body that writes must {@linkplain RunningService#confirm record} the number first.
     */
    int route(ServiceOptions options, ToIntBiFunction<RunningService, KeyRouter> body) {
        return options.runIn(OptionalLong.of(1), first -> {
            int known = first.groups();
            if (count == null && known == 0) {
                throw new BadInputException(
                        "the service has not recorded a number of groups: give --groups N, or one --group");
            }
            KeyRouter router = new KeyRouter(count == null ? known : count);
            if (router.groups() != known) {
                first.check(router);
            }
            return body.applyAsInt(first, router);
        });
    }
}

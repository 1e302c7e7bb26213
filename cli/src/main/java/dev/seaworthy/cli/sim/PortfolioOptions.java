package dev.seaworthy.cli.sim;

import dev.seaworthy.sim.scenario.Hazards;
import dev.seaworthy.sim.scenario.Portfolio;
import dev.seaworthy.sim.scenario.Profile;
import dev.seaworthy.sim.scenario.Recipe;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options that say from which scenarios a seed picks its own. */
public final class PortfolioOptions {
    private static final int NODES_MAX = 9;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Number of replicas, 1 to 9; default: depends on the seed.")
    private Integer nodes;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            description = "The kind of scenarios: calm, everything, swarm, triggered, degraded, canary, overlap,"
                    + " slow,"
                    + " durable, groups, corpus, or default, a mixture.")
    private String profile;

    @Option(names = "--groups", description = "Simulate only hosts with many Raft groups: the profile groups.")
    private boolean groups;

    @Option(
            names = "--recipe",
            paramLabel = "RECIPE",
            description = "Profile, voters and templates of faults, as 'campaign --steer' has chosen them for a seed.")
    private String recipe;

    @Option(
            names = "--only",
            paramLabel = "FAULT",
            split = ",",
            description = "Allow only these faults, by kind or group, as in partition,crash,disk. An unknown "
                    + "name lists all that exist.")
    private List<String> only = new ArrayList<>();

    @Option(
            names = "--without",
            paramLabel = "FAULT",
            split = ",",
            description = "Exclude these faults, by kind or group, as in clock.")
    private List<String> without = new ArrayList<>();

    /**
     * The portfolio.
     *
     * @throws ParameterException if a number is out of range, a name unknown, or nothing is left that could go wrong
     */
    public Portfolio portfolio(CommandLine command) {
        if (groups && !asArguments().equals(" --groups")) {
            throw new ParameterException(
                    command, "--groups cannot be combined with " + asArguments().split(" ")[1]);
        }
        if (nodes != null && (nodes < 1 || nodes > NODES_MAX)) {
            throw new ParameterException(command, "--nodes must be 1 to " + NODES_MAX + ", not " + nodes);
        }
        try {
            Profile chosen = groups ? Profile.GROUPS : profile == null ? null : Portfolio.profile(profile);
            return new Portfolio(
                    nodes == null ? 0 : nodes,
                    chosen,
                    Hazards.of(only, without),
                    recipe == null ? null : Recipe.parse(recipe));
        } catch (IllegalArgumentException impossible) {
            throw new ParameterException(command, impossible.getMessage(), impossible);
        }
    }

    /**
     * Makes sure that no option was given.
     *
     * @param why why there can be none
     * @throws ParameterException if there was one
     */
    void requireNone(CommandLine command, String why) {
        String given = asArguments();
        if (!given.isEmpty()) {
            throw new ParameterException(command, given.split(" ")[1] + " applies only to seeds: " + why);
        }
    }

    /** How they were given, with a space before the first; empty if none was. */
    public String asArguments() {
        return argument("--nodes", nodes)
                + argument("--profile", profile)
                + argument("--recipe", recipe)
                + argument("--only", only.isEmpty() ? null : String.join(",", only))
                + argument("--without", without.isEmpty() ? null : String.join(",", without))
                + (groups ? " --groups" : "");
    }

    /** Names may have been given with spaces around them, which would make them several arguments. */
    private static String argument(String option, Object value) {
        return value == null ? "" : " " + option + " " + value.toString().replaceAll("\\s", "");
    }
}

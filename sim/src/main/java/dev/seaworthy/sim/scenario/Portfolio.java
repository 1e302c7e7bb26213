package dev.seaworthy.sim.scenario;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The distribution from which a seed draws its scenario. The same seed and portfolio always give the same scenario;
 * with another portfolio, the seed gives another one. The {@code seaworthy} command replaces more than half of the
 * seeds of {@link #DEFAULT} by canary runs, overlaps, runs with hosts, and runs of a typed service.
 *
 * @param nodes how many machines there are, from 1 to 9; 0 lets each seed decide
 * @param profile the profile of all seeds; null for the mixture
 * @param hazards what may go wrong
 * @param recipe the recipe of all seeds, instead of {@code nodes} and {@code profile}; null lets each seed decide
 */
public record Portfolio(int nodes, Profile profile, Hazards hazards, Recipe recipe) {
    /** The name of the mixture of profiles. */
    public static final String MIXTURE = "default";

    /** All hazards, and the mixture of all profiles except {@link Profile#CALM} and {@link Profile#CORPUS}. */
    public static final Portfolio DEFAULT = ofNodes(0);

    /** Only hosts of many groups. */
    public static final Portfolio GROUPS = new Portfolio(0, Profile.GROUPS, Hazards.ALL);

    private static final int NODES_MAX = 9;

    public Portfolio {
        if (nodes < 0 || nodes > NODES_MAX) {
            throw new IllegalArgumentException("there are 1 to " + NODES_MAX + " machines, not " + nodes);
        }
        if (profile == Profile.CALM && !hazards.areAll()) {
            throw new IllegalArgumentException(
                    "in the profile calm nothing goes wrong: there is nothing to choose from");
        }
        if (profile == Profile.CORPUS && nodes != 0) {
            throw new IllegalArgumentException(
                    "the scenarios of the corpus have the machines they have: leave their number out");
        }
        if (profile == Profile.GROUPS && (nodes != 0 || !hazards.areAll())) {
            throw new IllegalArgumentException(
                    "in the profile groups, the seed chooses machines and faults: leave them out");
        }
        if (recipe != null && (nodes != 0 || profile != null)) {
            throw new IllegalArgumentException("a recipe determines profile and machines: leave them out");
        }
    }

    /** A portfolio without a recipe. */
    public Portfolio(int nodes, Profile profile, Hazards hazards) {
        this(nodes, profile, hazards, null);
    }

    /** The mixture of profiles with this many machines; 0 lets each seed decide. */
    public static Portfolio ofNodes(int nodes) {
        return new Portfolio(nodes, null, Hazards.ALL);
    }

    /**
     * The profile with this name; null for the mixture.
     *
     * @throws IllegalArgumentException if there is none; the message lists all names
     */
    public static Profile profile(String name) {
        String wanted = name.strip().toLowerCase(Locale.ROOT);
        if (wanted.equals(MIXTURE)) {
            return null;
        }
        List<Profile> all = Arrays.asList(Profile.values());
        return all.stream()
                .filter(profile -> profile.word().equals(wanted))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no profile '" + name + "'; there are "
                        + MIXTURE + ", "
                        + String.join(", ", all.stream().map(Profile::word).toList())));
    }
}

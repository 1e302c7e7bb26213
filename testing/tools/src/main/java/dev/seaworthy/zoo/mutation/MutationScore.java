package dev.seaworthy.zoo.mutation;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What has become of mutants.
 *
 * @param kills how each one that was killed made a test fail
 * @param reached those whose code some test has executed
 * @param equivalents the names of mutants that are declared equivalent to the original; one that was killed counts as
 *     killed
 */
public record MutationScore(
        List<Mutant> mutants, Map<Mutant, String> kills, Set<Mutant> reached, Set<String> equivalents) {
    /** The list of equivalent mutants, relative to the root of the checkout. */
    public static final String EQUIVALENTS = "testing/zoo/equivalent-mutants.txt";

    private static final String ROW = "%-16s%9s%8s%12s%10s%9s%n";

    /** The project's list of equivalent mutants: a name on each line that is no comment. */
    public static Set<String> equivalentsIn(Path home) throws IOException {
        return Files.readAllLines(home.resolve(EQUIVALENTS)).stream()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .collect(Collectors.toSet());
    }

    /** Those that are neither killed nor equivalent. */
    public List<Mutant> survivors() {
        return mutants.stream()
                .filter(mutant -> !kills.containsKey(mutant) && !equivalents.contains(mutant.name()))
                .toList();
    }

    /** Lists the survivors, and the score of each part. */
    public void print(PrintWriter out) {
        for (Mutant mutant : survivors()) {
            out.println((reached.contains(mutant) ? "survived" : "not reached") + ", line " + mutant.line() + " of "
                    + mutant.name());
        }
        out.printf(Locale.ROOT, ROW, "part", "mutants", "killed", "equivalent", "survived", "score");
        for (String part : Mutant.PARTS) {
            printRow(out, part, mutant -> mutant.isIn(part));
        }
        printRow(out, "all", mutant -> true);
        out.flush();
    }

    private void printRow(PrintWriter out, String label, Predicate<Mutant> counts) {
        long all = mutants.stream().filter(counts).count();
        long killed = kills.keySet().stream().filter(counts).count();
        long survived = survivors().stream().filter(counts).count();
        if (all > 0) {
            String score = killed + survived == 0 ? "" : 100 * killed / (killed + survived) + " %";
            out.printf(Locale.ROOT, ROW, label, all, killed, all - killed - survived, survived, score);
        }
    }

    public ObjectNode toJson() {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        ArrayNode all = object.putArray("mutants");
        for (Mutant mutant : mutants) {
            all.addObject()
                    .put("name", mutant.name())
                    .put("file", mutant.path())
                    .put("line", mutant.line())
                    .put("reached", reached.contains(mutant))
                    .put("killedBy", kills.get(mutant))
                    .put("equivalent", equivalents.contains(mutant.name()));
        }
        return object;
    }
}

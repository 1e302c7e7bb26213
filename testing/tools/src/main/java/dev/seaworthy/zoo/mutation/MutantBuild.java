package dev.seaworthy.zoo.mutation;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.zoo.PatchCompiler;
import dev.seaworthy.zoo.PatchedBuild;
import dev.seaworthy.zoo.ZooPatchException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Classes with mutants in them, each behind the {@link MutantSwitch} under its position in the list.
 *
 * @param folder a temporary folder, which closing removes
 */
public record MutantBuild(List<Mutant> mutants, Path folder) implements AutoCloseable {
    /**
     * A random sample of the project's mutants, in the order of the sources. It depends on their names, and so stays
     * nearly the same when the sources change.
     *
     * @param only the part that they must be in, or what their names must contain
     */
    public static List<Mutant> draw(Path home, String only, int count, long draw) throws IOException {
        List<Mutant> all = new ArrayList<>();
        for (String part : Mutant.PARTS_ON_REQUEST.contains(only) ? List.of(only) : Mutant.PARTS) {
            all.addAll(Mutator.mutantsOf(home, Mutant.folderOf(part)));
        }
        return sample(all, only, count, draw);
    }

    /** The same for the mutants that make a guard of the server or the client always or never reject. */
    public static List<Mutant> drawGuards(Path home, String only, int count, long draw) throws IOException {
        List<Mutant> all = new ArrayList<>();
        for (String part : List.of("server", "retry")) {
            all.addAll(Mutator.guardMutantsOf(home, Mutant.folderOf(part)));
        }
        return sample(all, only, count, draw);
    }

    private static List<Mutant> sample(List<Mutant> all, String only, int count, long draw) {
        Set<Mutant> drawn = all.stream()
                .filter(mutant -> mutant.isIn(only) || mutant.name().contains(only))
                .sorted(Comparator.comparingLong(
                        mutant -> Digest.mix(Digest.mix(draw) + mutant.name().hashCode())))
                .limit(count)
                .collect(Collectors.toSet());
        all.retainAll(drawn);
        return all;
    }

    public static MutantBuild of(List<Mutant> mutants, Path home) throws IOException, ZooPatchException {
        SortedMap<String, String> changed = new TreeMap<>();
        for (String path : mutants.stream().map(Mutant::path).distinct().toList()) {
            changed.put(path, withSwitches(path, Files.readString(home.resolve(path)), mutants));
        }
        SortedMap<String, byte[]> classes;
        try (PatchCompiler compiler = new PatchCompiler(home)) {
            classes = compiler.compile("a mutant", changed);
        }
        MutantBuild build = new MutantBuild(mutants, Files.createTempDirectory("seaworthy-mutants"));
        PatchedBuild.write(classes, build.classes());
        return build;
    }

    Path classes() {
        return folder.resolve("classes");
    }

    /** Only inserts, and no line break, so that mutants can be nested and stack traces stay true. */
    private static String withSwitches(String path, String source, List<Mutant> mutants) {
        TreeMap<Integer, String> insertions = new TreeMap<>();
        for (int number = 0; number < mutants.size(); number++) {
            Mutant mutant = mutants.get(number);
            if (!mutant.path().equals(path)) {
                continue;
            }
            // In the order of the sources, an outer expression comes before those within it.
            String isOn = MutantSwitch.class.getName() + ".isOn(" + number + ")";
            if (mutant.replacement().isEmpty()) {
                insertions.merge(mutant.start(), "if (!" + isOn + ") ", String::concat);
            } else {
                insertions.merge(mutant.start(), "(" + isOn + " ? " + mutant.replacement() + " : ", String::concat);
                insertions.merge(mutant.end(), ")", String::concat);
            }
        }
        StringBuilder text = new StringBuilder(source);
        insertions.descendingMap().forEach(text::insert);
        return text.toString();
    }

    @Override
    public void close() {
        try {
            Directories.delete(folder);
        } catch (IOException e) {
            // The operating system cleans up its temporary folder.
        }
    }
}

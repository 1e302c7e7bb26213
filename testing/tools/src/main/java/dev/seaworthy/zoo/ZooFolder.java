package dev.seaworthy.zoo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The folder the patches of the zoo are in. */
public final class ZooFolder {
    /** The folder of the patches, relative to the root of the checkout. */
    public static final String PATCHES = "testing/zoo/patches";

    private ZooFolder() {}

    /**
     * All patches in a folder, by number.
     *
     * @throws IOException if there is no such folder
     * @throws ZooPatchException if one of them is malformed
     */
    public static List<ZooPatch> patches(Path folder) throws IOException, ZooPatchException {
        List<ZooPatch> patches = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(path -> path.toString().endsWith(".patch"))
                    .sorted()
                    .toList()) {
                patches.add(ZooPatch.read(file));
            }
        }
        return patches;
    }

    /** Whether a patch is called so, by name, number or file name. */
    public static boolean isCalled(ZooPatch patch, String name) {
        String file = patch.file().getFileName().toString();
        return patch.name().equals(name)
                || file.equals(name)
                || file.equals(name + ".patch")
                || name.matches("\\d{1,3}") && file.startsWith("0".repeat(3 - name.length()) + name + "-");
    }

    /**
     * The patches in a folder that have these names; all of them if no name is given.
     *
     * @throws ZooPatchException if a name is unknown, or the folder is of no use
     */
    public static List<ZooPatch> select(Path folder, List<String> only) throws ZooPatchException {
        List<ZooPatch> patches;
        try {
            patches = patches(folder);
        } catch (IOException failure) {
            throw new ZooPatchException("there is no folder of patches at " + folder, failure);
        }
        if (patches.isEmpty()) {
            throw new ZooPatchException("there is no NNN-name.patch in " + folder);
        }
        String names = patches.stream().map(ZooPatch::name).collect(Collectors.joining(", "));
        for (String name : only) {
            if (patches.stream().noneMatch(patch -> isCalled(patch, name))) {
                throw new ZooPatchException("there is no bug '" + name + "' in " + folder + "; there are " + names);
            }
        }
        patches.removeIf(patch -> !only.isEmpty() && only.stream().noneMatch(name -> isCalled(patch, name)));
        return patches;
    }
}

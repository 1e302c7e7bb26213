package dev.seaworthy.campaign;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.zoo.SourceFolders;
import dev.seaworthy.zoo.ZooFolder;
import dev.seaworthy.zoo.mutation.MutationScore;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * All that a worker needs besides a JDK: the class path of this process, and the sources that bugs are planted in.
 *
 * @param files where each file is, by its name in the bundle
 * @param classPath names in the bundle, in order
 */
public record WorkerBundle(SortedMap<String, Path> files, List<String> classPath) {
    /** The subcommand that runs tasks. */
    public static final String WORKER_COMMAND = "worker";

    /** The second compiler is kept to the hottest methods, as the launcher does for {@code sim}. */
    private static final String JVM_OPTIONS = """
            -ea:dev.seaworthy... -XX:-OmitStackTraceInFastThrow -XX:+UseSerialGC
            -XX:Tier4InvocationThreshold=50000 -XX:Tier4MinInvocationThreshold=6000
            -XX:Tier4CompileThreshold=150000 -XX:Tier4BackEdgeThreshold=400000
            -Dfile.encoding=UTF-8 -Dseaworthy.home=.
            """;

    public static WorkerBundle of(String classPath, Optional<Path> home) throws IOException {
        WorkerBundle bundle = new WorkerBundle(new TreeMap<>(), new ArrayList<>());
        for (String entry : classPath.split(File.pathSeparator)) {
            Path place = Path.of(entry);
            if (!entry.isEmpty() && Files.exists(place)) {
                // Jars keep their names where they can, because a wildcard lists them in any order.
                String name = "lib/" + place.toAbsolutePath().normalize().getFileName();
                name += bundle.classPath.contains(name) ? "-" + bundle.classPath.size() : "";
                bundle.classPath.add(name);
                bundle.add(name, place);
            }
        }
        if (home.isPresent()) {
            bundle.add(ZooFolder.PATCHES, home.get().resolve(ZooFolder.PATCHES));
            bundle.add(MutationScore.EQUIVALENTS, home.get().resolve(MutationScore.EQUIVALENTS));
            for (String module : SourceFolders.PATCHABLE) {
                String folder = SourceFolders.sources(module);
                bundle.add(folder, home.get().resolve(folder));
            }
        }
        return bundle;
    }

    private void add(String name, Path place) throws IOException {
        try (Stream<Path> tree = Files.walk(place, FileVisitOption.FOLLOW_LINKS)) {
            tree.filter(Files::isRegularFile)
                    .forEach(file -> files.put(
                            Path.of(name).resolve(place.relativize(file)).toString(), file));
        }
    }

    /** A digest of all names and contents. */
    public String digest() throws IOException {
        Digest digest = new Digest();
        for (Map.Entry<String, Path> file : files.entrySet()) {
            digest.add(file.getKey().getBytes(StandardCharsets.UTF_8)).add(Files.readAllBytes(file.getValue()));
        }
        return digest.hex();
    }

    /** Writes a zip archive in which {@code java @worker.args} starts a worker with this much heap. */
    void write(Path archive, String heap) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(archive)))) {
            zip.setLevel(Deflater.NO_COMPRESSION);
            for (Map.Entry<String, Path> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                Files.copy(file.getValue(), zip);
            }
            zip.putNextEntry(new ZipEntry("worker.args"));
            String arguments = JVM_OPTIONS + "-Xmx" + heap + " -cp \"" + String.join(":", classPath)
                    + "\" dev.seaworthy.cli.Main " + WORKER_COMMAND;
            zip.write(arguments.getBytes(StandardCharsets.UTF_8));
        }
    }
}

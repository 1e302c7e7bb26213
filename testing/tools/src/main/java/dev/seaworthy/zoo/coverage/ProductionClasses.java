package dev.seaworthy.zoo.coverage;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the class files of the modules that a node or a Java client runs. */
public final class ProductionClasses {
    /** The modules, without the generated code of {@code etcd}. */
    public static final List<String> MODULES =
            List.of("engine", "kv", "server", "retry", "storage", "node", "service", "client");

    private static final String SUFFIX = ".class";

    private ProductionClasses() {}

    /** The class files of one module, by binary name, from the jars or folders of the class path. */
    static SortedMap<String, byte[]> of(String module) throws IOException {
        String folder = "dev/seaworthy/" + module;
        SortedMap<String, byte[]> classes = new TreeMap<>();
        for (URL url : Collections.list(ProductionClasses.class.getClassLoader().getResources(folder))) {
            Path root = classPathEntry(url, folder);
            if (root.endsWith("test-classes") || root.toString().endsWith("-tests.jar")) {
                continue;
            }
            if (Files.isDirectory(root)) {
                read(root, folder, classes);
            } else {
                try (FileSystem jar = FileSystems.newFileSystem(root)) {
                    read(jar.getPath("/"), folder, classes);
                }
            }
        }
        if (classes.isEmpty()) {
            throw new IOException("the class path has no classes of module " + module);
        }
        return classes;
    }

    private static Path classPathEntry(URL url, String folder) throws IOException {
        String text = url.toString();
        String entry = text.substring(0, text.lastIndexOf(folder)).replaceFirst("^jar:(.*)!/$", "$1");
        try {
            return Path.of(new URI(entry));
        } catch (URISyntaxException e) {
            throw new IOException("cannot read classes from " + url, e);
        }
    }

    private static void read(Path root, String folder, SortedMap<String, byte[]> classes) throws IOException {
        try (Stream<Path> tree = Files.walk(root.resolve(folder))) {
            for (Path file : tree.filter(it -> it.toString().endsWith(SUFFIX)).toList()) {
                String name = root.relativize(file).toString().replaceAll("[/\\\\]", ".");
                classes.put(name.substring(0, name.length() - SUFFIX.length()), Files.readAllBytes(file));
            }
        }
    }
}

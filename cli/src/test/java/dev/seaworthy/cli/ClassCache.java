package dev.seaworthy.cli;

import dev.seaworthy.storage.files.Directories;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * A class data archive for the hundreds of JVMs that the end-to-end tests start. It saves a third of the processor time
 * of a node's start. The first test JVM creates it before any test runs, if {@value #FOLDER} names a folder.
 *
 * <p>An archive holds only classes of jars, and these must be the beginning of the class path. So the property
 * {@code java.class.path}, which tests and commands pass to their processes, is reordered. A JVM with another class
 * path ignores the archive.
 */
public final class ClassCache implements LauncherSessionListener {
    private static final String FOLDER = "seaworthy.classCache";
    private static final String CLASS_PATH = "java.class.path";

    /** The one option that {@code LocalCluster} adds to those of its nodes. */
    private static final String NODE_OPTION = "seaworthy.node.jvm";

    private static final String FIRST_COMPILER_ONLY = "-XX:TieredStopAtLevel=1";
    private static final long STEP_MINUTES_MAX = 2;

    /** The option for a short-lived JVM with this JDK and class path: no second compiler, and the archive if any. */
    public static String jvmOption() {
        return System.getProperty(NODE_OPTION, FIRST_COMPILER_ONLY);
    }

    @Override
    public void launcherSessionOpened(LauncherSession unused) {
        String folder = System.getProperty(FOLDER, "");
        // Maven also opens a launcher in its own JVM, to find the tests.
        if (folder.isEmpty() || System.getProperty("seaworthy.fork") == null) {
            return;
        }
        // One JVM may open several launchers.
        System.clearProperty(FOLDER);
        try {
            use(Files.createDirectories(Path.of(folder)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void use(Path folder) throws IOException, InterruptedException {
        List<String> entries = List.of(System.getProperty(CLASS_PATH).split(File.pathSeparator, -1));
        List<String> jars = entries.stream().filter(it -> it.endsWith(".jar")).toList();
        List<String> jarsFirst =
                Stream.concat(jars.stream(), entries.stream()).distinct().toList();
        Path options = folder.resolve("options");
        Path inputs = folder.resolve("inputs");
        try (FileChannel lock =
                FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            if (!Files.exists(inputs) || !Files.readString(inputs).equals(describe(jars))) {
                Files.deleteIfExists(inputs);
                Files.write(options, create(folder, jars));
                Files.writeString(inputs, describe(jars));
            }
        }
        System.setProperty(CLASS_PATH, String.join(File.pathSeparator, jarsFirst));
        System.setProperty(NODE_OPTION, "@" + options);
    }

    /** What a JVM compares before it accepts an archive. */
    private static String describe(List<String> jars) {
        StringBuilder text = new StringBuilder(System.getProperty("java.home") + " " + Runtime.version());
        for (String jar : jars) {
            File file = new File(jar);
            text.append("\n" + jar + " " + file.length() + " " + file.lastModified());
        }
        return text.toString();
    }

    /** Returns the options for a JVM. If a step fails, they name no archive, and the tests are only slower. */
    private static List<String> create(Path folder, List<String> jars) throws IOException, InterruptedException {
        Path node = folder.resolve("node");
        Directories.delete(node);
        Path classes = folder.resolve("classes");
        String archive = "-XX:SharedArchiveFile=" + folder.resolve("archive");
        boolean isCreated = succeeds(
                        folder.resolve("training.log"),
                        System.getProperty(CLASS_PATH),
                        "-XX:DumpLoadedClassList=" + classes,
                        StartupTraining.class.getName(),
                        node.toString())
                && succeeds(
                        folder.resolve("dump.log"),
                        String.join(File.pathSeparator, jars),
                        "-Xshare:dump",
                        "-XX:SharedClassListFile=" + classes,
                        archive);
        if (!isCreated) {
            System.err.println("The class cache was not created; see the logs in " + folder);
            return List.of(FIRST_COMPILER_ONLY);
        }
        return List.of(FIRST_COMPILER_ONLY, '"' + archive.replace('\\', '/') + '"', "-Xlog:cds*=off -Xlog:aot*=off");
    }

    private static boolean succeeds(Path log, String classPath, String... arguments)
            throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(java, FIRST_COMPILER_ONLY, "-cp", classPath));
        command.addAll(List.of(arguments));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        // These would point at a real cluster.
        builder.environment().keySet().removeIf(name -> name.startsWith("SEAWORTHY_") || name.startsWith("ETCD"));
        Process process = builder.start();
        try {
            return process.waitFor(STEP_MINUTES_MAX, TimeUnit.MINUTES) && process.exitValue() == 0;
        } finally {
            process.destroyForcibly();
        }
    }
}

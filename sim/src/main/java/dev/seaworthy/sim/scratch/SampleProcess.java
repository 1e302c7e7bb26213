package dev.seaworthy.sim.scratch;

import dev.seaworthy.sim.durable.Workspace;
import dev.seaworthy.sim.event.Stacks;
import dev.seaworthy.sim.kernel.OutsideTheWorld;
import dev.seaworthy.storage.files.Directories;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.management.ManagementFactory;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A JVM with the class path and the options of this one, which runs a {@link Sample} or another task. */
@OutsideTheWorld
public final class SampleProcess {
    private static final String MARKER = "the other JVM reports ";
    private static final int SECONDS_MAX = 60;
    private static final int MESSAGE_CHARS_MAX = 300;
    private static final Predicate<String> IS_INHERITED = Pattern.compile(
                    "^(-ea|-da|-Xss|--enable-|--add-(opens|exports)=java\\."
                            + "|-D(?!com\\.sun\\.management|java\\.(class|security)|jdk\\.module))")
            .asPredicate();

    /** The others describe one JVM. */
    private static final Predicate<String> IS_OF_APPLICATION =
            Pattern.compile("^(?!(java|jdk|sun|com\\.sun|user)\\.)").asPredicate();

    /** @param pairOrders the {@link #pairOrders} of the JVM that had these effects */
    record Report(List<List<String>> effects, List<String> pairOrders) implements Serializable {}

    /** Work for the other JVM, which ends after it, whatever its other threads do. */
    public interface Task<T extends Serializable> extends Serializable {
        T run(ClassLoader loader) throws Exception;
    }

    private SampleProcess() {}

    /**
     * Two elements in the order of this JVM, for each layout that {@code Set.of} and {@code Map.of} can give them. A
     * JVM draws its order at random when it starts, and no option sets it. A map of two keys has four slots.
     */
    static List<String> pairOrders() {
        List<String> orders = new ArrayList<>(List.of(Set.of(0, 1).toString()));
        for (int slot = 1; slot < 4; slot++) {
            for (int lower = 0; lower < slot; lower++) {
                orders.add(Map.of(lower, 0, slot, 0).toString());
            }
        }
        return orders;
    }

    /** Takes the folder of the files. */
    public static void main(String[] arguments) throws Exception {
        // The state machine may have started threads.
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            System.getLogger("")
                    .log(System.Logger.Level.ERROR, MARKER + Objects.requireNonNullElse(failure.getCause(), failure));
            System.exit(1);
        });
        Path folder = Path.of(arguments[0]);
        System.getProperties().putAll((Properties) read(folder.resolve("properties")));
        Task<?> task = (Task<?>) read(folder.resolve("task"));
        write(folder.resolve("report"), task.run(SampleProcess.class.getClassLoader()));
        System.exit(0);
    }

    /**
     * @param number distinguishes the processes of one sample
     * @param loader that of the state machine
     */
    static Report run(Sample sample, int number, Locale locale, String zone, ClassLoader loader, Runnable progress)
            throws Exception {
        Task<Report> task = otherLoader -> {
            // Two JVMs would otherwise give out the same identity hashes.
            for (int left = number; left > 0; left--) {
                var _ = System.identityHashCode(new Object());
            }
            return new Report(sample.run(otherLoader, () -> {}), pairOrders());
        };
        List<String> settings = List.of(
                "-Duser.language=" + locale.getLanguage(),
                "-Duser.country=" + locale.getCountry(),
                "-Duser.timezone=" + zone);
        return call(task, settings, SECONDS_MAX, loader, progress);
    }

    /**
     * Returns the result of a task, after its JVM has ended.
     *
     * @param settings further options of the JVM
     * @param loader that of the user's code
     */
    @SuppressWarnings("unchecked") // the task has written it
    public static <T extends Serializable> T call(
            Task<T> task, List<String> settings, int secondsMax, ClassLoader loader, Runnable progress)
            throws Exception {
        Path folder = Workspace.createRoot();
        try {
            write(folder.resolve("task"), task);
            Properties properties = new Properties();
            System.getProperties().stringPropertyNames().stream()
                    .filter(IS_OF_APPLICATION)
                    .forEach(name -> properties.setProperty(name, System.getProperty(name, "")));
            write(folder.resolve("properties"), properties);
            // A class path may exceed the length of a command line.
            Path options = Files.writeString(
                    folder.resolve("options"),
                    "-cp \"" + classPath(loader).replace("\\", "\\\\").replace("\"", "\\\"") + "\"",
                    Charset.forName(System.getProperty("native.encoding")));
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "@" + options,
                    "-XX:TieredStopAtLevel=1"));
            ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                    .filter(IS_INHERITED)
                    .forEach(command::add);
            command.addAll(settings);
            command.addAll(List.of(SampleProcess.class.getName(), folder.toString()));
            ProcessBuilder builder = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(folder.resolve("log").toFile());
            // Their options are among those of this JVM, and may open the port of a debugger.
            builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"));
            await(builder.start(), folder.resolve("log"), secondsMax, progress);
            return (T) read(folder.resolve("report"));
        } finally {
            Directories.delete(folder);
        }
    }

    private static void await(Process process, Path log, int secondsMax, Runnable progress)
            throws IOException, InterruptedException {
        try {
            for (int tenths = 0; !process.waitFor(100, TimeUnit.MILLISECONDS); tenths++) {
                progress.run();
                if (tenths == 10 * secondsMax) {
                    throw new IOException("it took more than " + secondsMax + " s");
                }
            }
        } finally {
            process.destroyForcibly().waitFor();
        }
        if (process.exitValue() != 0) {
            String output = Stacks.oneLine(new String(Files.readAllBytes(log), StandardCharsets.UTF_8));
            throw new IOException(output.substring(
                    output.contains(MARKER)
                            ? output.lastIndexOf(MARKER)
                            : Math.max(0, output.length() - MESSAGE_CHARS_MAX)));
        }
    }

    /** Launchers keep the tests in the properties, or in class loaders of their own. */
    private static String classPath(ClassLoader loader) throws URISyntaxException {
        List<String> entries = new ArrayList<>();
        Stream.of("java.class.path", "jdk.module.path")
                .map(System::getProperty)
                .filter(Objects::nonNull)
                .forEach(entries::add);
        for (ClassLoader each = loader; each != null; each = each.getParent()) {
            for (URL url : each instanceof URLClassLoader it ? it.getURLs() : new URL[0]) {
                entries.add(Path.of(url.toURI()).toString());
            }
        }
        return String.join(File.pathSeparator, entries);
    }

    /** Only these two processes can open the folder. */
    private static Object read(Path file) throws IOException, ClassNotFoundException {
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(Files.readAllBytes(file)))) {
            return in.readObject();
        }
    }

    private static void write(Path file, Object value) throws IOException {
        try (ObjectOutputStream out = new ObjectOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
            out.writeObject(value);
        }
    }
}

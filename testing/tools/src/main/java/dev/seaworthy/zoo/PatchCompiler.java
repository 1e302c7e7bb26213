package dev.seaworthy.zoo;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Compiles changed sources in memory, against the class path of this JVM. Thread safe; to be closed after use. */
public final class PatchCompiler implements AutoCloseable {
    private static final int ERRORS_SHOWN_MAX = 3;
    private static final List<String> OPTIONS =
            List.of("--release", "25", "-proc:none", "-encoding", "UTF-8", "-g", "-nowarn", "-classpath");

    private final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    private final Path home;
    private final PatchableSources patchable;
    /** Reused, because indexing the jars of the class path takes longer than compiling a source. */
    private final Queue<StandardJavaFileManager> idleFileManagers = new ConcurrentLinkedQueue<>();

    /** A compiler for changes to the checkout in {@code home}. */
    public PatchCompiler(Path home) {
        this.home = home;
        patchable = new PatchableSources(home);
    }

    /**
     * Compiles a patch.
     *
     * @throws ZooPatchException if the patch does not apply or does not compile
     */
    public PatchedBuild compile(ZooPatch patch) throws ZooPatchException {
        return new PatchedBuild(patch, compile(patch.file().toString(), patch.apply(patchable)));
    }

    /**
     * The classes of changed sources, by binary name. Where more than the bodies of methods has changed, the whole
     * module is compiled, since constants and records reach into classes whose sources did not change.
     *
     * @param what names the change in messages
     * @param changed the texts of sources, by path from {@code home}
     * @throws ZooPatchException if they do not compile
     */
    public SortedMap<String, byte[]> compile(String what, SortedMap<String, String> changed) throws ZooPatchException {
        if (compiler == null) {
            throw new ZooPatchException("a JDK is needed to compile " + what + "; this JVM has no compiler");
        }
        DiagnosticCollector<JavaFileObject> problems = new DiagnosticCollector<>();
        List<String> options = new ArrayList<>(OPTIONS);
        options.add(System.getProperty("java.class.path"));
        StandardJavaFileManager files = Objects.requireNonNullElseGet(
                idleFileManagers.poll(),
                () -> compiler.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8));
        try {
            ClassesInMemory classes = new ClassesInMemory(files);
            List<JavaFileObject> sources = sources(files, changed);
            if (!compiler.getTask(null, classes, problems, options, null, sources)
                    .call()) {
                throw new ZooPatchException(what + " does not compile: " + brief(problems));
            }
            return classes.bytes();
        } catch (IOException | UncheckedIOException failure) {
            throw new ZooPatchException("cannot read the sources below " + home + ": " + failure, failure);
        } finally {
            idleFileManagers.add(files);
        }
    }

    @Override
    public void close() {
        try {
            for (StandardJavaFileManager files : idleFileManagers) {
                files.close();
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private List<JavaFileObject> sources(StandardJavaFileManager files, SortedMap<String, String> changed)
            throws IOException {
        List<JavaFileObject> sources = new ArrayList<>();
        List<Path> unchanged = new ArrayList<>();
        Set<String> modules = new TreeSet<>();
        for (String path : changed.keySet()) {
            JavaFileObject before = new SourceText(path, Files.readString(home.resolve(path)));
            JavaFileObject after = new SourceText(path, changed.get(path));
            sources.add(after);
            if (!Declarations.of(compiler, files, before).equals(Declarations.of(compiler, files, after))) {
                modules.add(path.substring(0, path.indexOf("/src/")));
            }
        }
        for (String module : modules) {
            try (Stream<Path> tree = Files.walk(home.resolve(module).resolve("src/main/java"))) {
                tree.filter(path -> path.toString().endsWith(".java")).sorted().forEach(path -> {
                    String relative = home.relativize(path).toString().replace('\\', '/');
                    if (!changed.containsKey(relative)) {
                        unchanged.add(path);
                    }
                });
            }
        }
        files.getJavaFileObjectsFromPaths(unchanged).forEach(sources::add);

        return sources;
    }

    private static String brief(DiagnosticCollector<JavaFileObject> problems) {
        return problems.getDiagnostics().stream()
                .filter(problem -> problem.getKind() == Diagnostic.Kind.ERROR)
                .limit(ERRORS_SHOWN_MAX)
                .map(problem ->
                        (problem.getSource() == null ? "" : problem.getSource().getName() + ":")
                                + problem.getLineNumber() + ": "
                                + problem.getMessage(Locale.ROOT).replace('\n', ' '))
                .collect(Collectors.joining("; "));
    }

    /** A source that exists only here. */
    private static final class SourceText extends SimpleJavaFileObject {
        private final String text;

        SourceText(String path, String text) {
            super(URI.create("patched:///" + path), Kind.SOURCE);
            this.text = text;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return text;
        }
    }

    /** A compiled class that exists only here. */
    private static final class ClassBytes extends SimpleJavaFileObject {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        ClassBytes(String className) {
            super(URI.create("broken:///" + className.replace('.', '/') + Kind.CLASS.extension), Kind.CLASS);
        }

        @Override
        public OutputStream openOutputStream() {
            return bytes;
        }
    }

    private static final class ClassesInMemory extends ForwardingJavaFileManager<StandardJavaFileManager> {
        private final TreeMap<String, ClassBytes> classes = new TreeMap<>();

        ClassesInMemory(StandardJavaFileManager files) {
            super(files);
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                JavaFileManager.Location location, String className, JavaFileObject.Kind kind, FileObject sibling) {
            return classes.computeIfAbsent(className, ClassBytes::new);
        }

        SortedMap<String, byte[]> bytes() {
            TreeMap<String, byte[]> bytes = new TreeMap<>();
            classes.forEach((name, file) -> bytes.put(name, file.bytes.toByteArray()));
            return bytes;
        }
    }
}

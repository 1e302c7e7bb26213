package dev.seaworthy.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Every class, method and field that the libraries use exists in the oldest supported version of their dependencies.
 */
@Tag("slow")
class LinkageTest {
    private static final List<String> MODULES =
            List.of("etcd", "client", "node", "service", "typed", "spring-boot-starter");

    private static final Pattern PINNED_BY_FRAMEWORKS =
            Pattern.compile("(com/google/protobuf|com/fasterxml/jackson/core|org/slf4j|io/prometheus|io/netty)/.*");

    /** These use what only newer versions of Netty have, after they have found it at run time. */
    private static final Pattern OPTIONAL =
            Pattern.compile(".*/(Sockets needs .*IoHandler|TimeSlicedLoop needs .*IoEventLoop"
                    + "|HttpConventions needs .*setStrictLineParsing).*");

    private final Map<String, Optional<ClassModel>> models = new HashMap<>();
    private ClassLoader oldest;

    @Test
    void librariesLinkAgainstTheOldestVersions() throws IOException {
        Path folder = Project.root().resolve("cli/target/oldest");
        assumeTrue(Files.isDirectory(folder), "only the profile ci fetches the oldest versions");
        List<URL> jars = new ArrayList<>();
        for (Path jar : filesBelow(folder, ".jar")) {
            jars.add(jar.toUri().toURL());
        }
        Set<String> missing = new TreeSet<>();
        try (URLClassLoader loader = new URLClassLoader(jars.toArray(URL[]::new), null)) {
            oldest = loader;
            for (String module : MODULES) {
                for (Path file : filesBelow(Project.modules().get(module).resolve("target/classes"), ".class")) {
                    ClassModel model = ClassFile.of().parse(file);
                    for (PoolEntry entry : model.constantPool()) {
                        if (!links(entry)) {
                            missing.add(model.thisClass().asInternalName() + " needs " + entry);
                        }
                    }
                }
            }
        }
        assertTrue(models.containsKey("com/google/protobuf/GeneratedMessageV3$Builder"));
        missing.removeIf(OPTIONAL.asMatchPredicate());
        assertEquals("", String.join("\n", missing));
    }

    private static List<Path> filesBelow(Path folder, String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(it -> it.toString().endsWith(suffix)).toList();
        }
    }

    private boolean links(PoolEntry entry) {
        return switch (entry) {
            case ClassEntry type -> !isPinned(type) || modelOf(type).isPresent();
            // A class of ours may inherit the member from a library.
            case MemberRefEntry member
            when isPinned(member.owner()) || member.owner().asInternalName().startsWith("dev/") ->
                has(member.owner(), member);
            default -> true;
        };
    }

    private boolean has(ClassEntry type, MemberRefEntry member) {
        return modelOf(type).stream()
                .anyMatch(model -> model.methods().stream()
                                .anyMatch(it -> it.methodName().equals(member.name())
                                        && it.methodType().equals(member.type()))
                        || model.fields().stream()
                                .anyMatch(it -> it.fieldName().equals(member.name())
                                        && it.fieldType().equals(member.type()))
                        || Stream.concat(model.superclass().stream(), model.interfaces().stream())
                                .anyMatch(it -> has(it, member)));
    }

    private static boolean isPinned(ClassEntry type) {
        return PINNED_BY_FRAMEWORKS.matcher(type.asInternalName()).matches();
    }

    private Optional<ClassModel> modelOf(ClassEntry type) {
        ClassLoader loader = isPinned(type) ? oldest : getClass().getClassLoader();
        return models.computeIfAbsent(type.asInternalName(), name -> {
            try (InputStream in = loader.getResourceAsStream(name + ".class")) {
                return in == null
                        ? Optional.empty()
                        : Optional.of(ClassFile.of().parse(in.readAllBytes()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}

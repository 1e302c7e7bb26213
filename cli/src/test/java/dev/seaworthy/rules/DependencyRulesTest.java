package dev.seaworthy.rules;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the permitted dependencies between modules, and between the packages of the engine and of the command. */
@Tag("slow")
class DependencyRulesTest {
    /**
     * What each top-level package may use of ours. A module that is not named here fails
     * {@link #everyModuleHasDependencyRules()}.
     */
    private static final Map<String, Set<String>> MODULES = Map.ofEntries(
            entry("bom", Set.of()),
            entry("engine", Set.of()),
            entry("storage", Set.of("engine")),
            entry("kv", Set.of("engine")),
            entry("checker", Set.of()),
            entry("server", Set.of("engine", "storage", "kv")),
            entry("retry", Set.of()),
            entry("sim", Set.of("engine", "storage", "kv", "checker", "server", "retry", "client", "typed")),
            entry("typed", Set.of("engine", "storage", "client")),
            entry("junit", Set.of("engine", "storage", "sim", "client", "typed")),
            entry("node", Set.of("engine", "storage")),
            entry("etcd", Set.of()),
            entry("client", Set.of("retry", "etcd")),
            entry("service", Set.of("engine", "storage", "kv", "server", "node", "etcd", "retry", "client")),
            entry("spring", Set.of("engine", "storage", "node", "client", "service", "typed")),
            entry("sweep", Set.of("engine", "storage", "kv", "server", "sim", "node", "service", "typed")),
            entry("zoo", Set.of("engine", "storage", "sim", "sweep")),
            entry("campaign", Set.of("engine", "storage", "kv", "checker", "sim", "sweep", "zoo")),
            entry("torture", Set.of("kv", "checker", "server", "node", "etcd", "client", "service")),
            entry(
                    "cli",
                    Set.of(
                            "engine",
                            "storage",
                            "kv",
                            "checker",
                            "server",
                            "sim",
                            "node",
                            "etcd",
                            "client",
                            "service",
                            "typed",
                            "sweep",
                            "zoo",
                            "campaign",
                            "torture")),
            entry("spark", Set.of()),
            entry("fuzz", Set.of()),
            entry("peers", Set.of("bench")),
            entry("bench", Set.of("engine", "storage", "checker", "node", "etcd", "typed", "cli")));

    /** What each package of the engine, with the packages below it, may use of the engine. */
    private static final Map<String, Set<String>> ENGINE = Map.ofEntries(
            entry("core", Set.of()),
            entry("entry", Set.of("core")),
            entry("formation", Set.of("core")),
            entry("wire", Set.of("core", "entry")),
            entry("condition", Set.of("core")),
            entry("host", Set.of("core", "entry", "wire", "condition")),
            entry("digest", Set.of("core", "entry", "condition", "host", "session")),
            entry("session", Set.of("core", "entry", "host")),
            entry("machine", Set.of("host")),
            entry("evaluation", Set.of("core", "entry", "host", "session", "machine", "group")),
            entry(
                    "application",
                    Set.of(
                            "core",
                            "entry",
                            "host",
                            "session",
                            "machine",
                            "group",
                            "digest",
                            "evaluation",
                            "condition")),
            entry(
                    "durable",
                    Set.of("core", "entry", "host", "session", "machine", "application", "digest", "evaluation")),
            entry("catalog", Set.of("core", "entry", "host")),
            entry("placement", Set.of("core", "catalog")),
            entry("group", Set.of("core", "entry", "wire", "host", "catalog", "placement", "condition", "digest")),
            entry("link", Set.of("wire", "host", "group")),
            entry("health", Set.of("core", "condition", "host", "group")),
            entry("trace", Set.of("core", "entry", "host")));

    /** What each package of the command may use of the command; the entry point uses all, and none uses it. */
    private static final Map<String, Set<String>> COMMAND = Map.ofEntries(
            entry("common", Set.of()),
            entry("etcdflags", Set.of("common")),
            entry("recovery", Set.of("common")),
            entry("node", Set.of("common", "etcdflags", "recovery")),
            entry("client", Set.of("common", "etcdflags", "node", "recovery")),
            entry("service", Set.of("common", "recovery")),
            entry("check", Set.of("common")),
            entry("zoo", Set.of("common")),
            entry("mutation", Set.of("common", "zoo", "shard")),
            entry("disk", Set.of("common")),
            entry("shard", Set.of()),
            entry("sim", Set.of("common", "zoo", "disk", "shard")),
            entry("campaign", Set.of("common", "sim", "zoo", "mutation", "shard")),
            entry("coverage", Set.of("common", "sim", "zoo")),
            entry("doctor", Set.of("common", "sim")),
            entry("torture", Set.of("common", "node", "check", "zoo", "recovery")));

    /** Modules that this one does not stand on, whose classes are therefore not on its class path. */
    private static final Set<String> ELSEWHERE = Set.of("bench", "fuzz", "peers", "spark");

    private static final String[] DETERMINISTIC = {
        Project.BASE + ".engine..",
        Project.BASE + ".kv..",
        Project.BASE + ".server..",
        Project.BASE + ".retry..",
        Project.BASE + ".sim..",
        Project.BASE + ".sweep..",
        Project.BASE + ".checker.."
    };

    @Test
    void everyModuleHasDependencyRules() throws IOException {
        for (String module : Project.modules().keySet()) {
            assertTrue(MODULES.keySet().containsAll(packagesOf(module)), "say which modules " + module + " may use");
        }
    }

    @Test
    void everyModuleWithSourcesIsSeen() throws IOException {
        int seen = 0;
        for (String module : Project.modules().keySet()) {
            if (ELSEWHERE.contains(module)) {
                continue;
            }
            boolean generated = Files.isDirectory(Project.modules().get(module).resolve("src/main/proto"));
            boolean hasSources = generated
                    || Project.sources(module, "src/main/java").stream()
                            .anyMatch(file -> !file.endsWith("package-info.java"));
            boolean hasClasses = Project.classes().stream()
                    .anyMatch(type -> below(type, Project.BASE)
                            .filter(packagesOf(module)::contains)
                            .isPresent());
            assertEquals(hasSources, hasClasses, "sources and classes of module " + module);
            seen += hasClasses ? 1 : 0;
        }
        assertTrue(seen > 0, "no classes of ours on the class path");
    }

    @Test
    void modulesUseOnlyTheirDeclaredDependencies() {
        assertEquals(List.of(), strayArrows(Project.BASE, MODULES));
    }

    @Test
    void enginePackagesUseOnlyTheirDeclaredDependencies() {
        assertEquals(List.of(), strayArrows(Project.BASE + ".engine", ENGINE));
    }

    @Test
    void cliPackagesUseOnlyTheirDeclaredDependencies() {
        assertEquals(List.of(), strayArrows(Project.BASE + ".cli", COMMAND));
    }

    @Test
    void coreUsesOnlyTheLanguageAndItself() {
        classes()
                .that()
                .resideInAPackage(Project.BASE + ".engine.core..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        Project.BASE + ".engine.core..",
                        "java.lang..",
                        "java.util",
                        "java.util.function",
                        "java.util.stream",
                        "java.util.zip",
                        "java.nio",
                        "java.nio.charset",
                        "java.math",
                        // Only in class files, for ApiStatus.Internal.
                        "org.jetbrains.annotations")
                .because("the core is plain data plus functions: no I/O, no threads, no clock, no logger")
                .check(Project.classes());
    }

    @Test
    void onlyTheStarterUsesSpringBootAndMicrometer() {
        noClasses()
                .that()
                .resideOutsideOfPackage(Project.BASE + ".spring..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.springframework.boot..", "org.springframework.context..", "io.micrometer..")
                .check(Project.classes());
    }

    @Test
    void coreUsesNoThreads() {
        noClasses()
                .that()
                .resideInAPackage(Project.BASE + ".engine.core..")
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(Thread.class, ThreadLocal.class, ClassLoader.class, Process.class)
                .check(Project.classes());
    }

    @Test
    void packagesHaveNoCycles() {
        slices().assignedFrom(new LogicalPackages()).should().beFreeOfCycles().check(Project.classes());
    }

    @Test
    void staticFieldsNeverChange() {
        fields().that()
                .areStatic()
                .and()
                .areDeclaredInClassesThat()
                .resideInAnyPackage(DETERMINISTIC)
                .should()
                .beFinal()
                .because("two worlds in one process must not hear of each other")
                .check(Project.classes());
    }

    private static List<String> packagesOf(String module) {
        return switch (module) {
            case "spring-boot-starter" -> List.of("spring");
            case "server" -> List.of("server", "kv");
            case "tools" -> List.of("sweep", "zoo", "campaign", "torture");
            default -> List.of(module);
        };
    }

    /** Every use, in a part of {@code base}, of another part that {@code arrows} does not grant it. */
    private static List<String> strayArrows(String base, Map<String, Set<String>> arrows) {
        TreeSet<String> stray = new TreeSet<>();
        int looked = 0;
        for (JavaClass type : Project.classes()) {
            Optional<String> from = below(type, base);
            if (from.isEmpty()) {
                continue;
            }
            looked++;
            if (!arrows.containsKey(from.get())) {
                stray.add(type.getName() + " stands in " + from.get() + ", which has no arrows");
                continue;
            }
            for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                below(dependency.getTargetClass().getBaseComponentType(), base)
                        .filter(to -> !to.equals(from.get()))
                        .filter(to -> !arrows.get(from.get()).contains(to))
                        .ifPresent(to -> stray.add(from.get() + " uses " + to + ": " + dependency.getDescription()));
            }
        }
        assertTrue(looked > 0, "no classes below " + base);
        return List.copyOf(stray);
    }

    /** The part of {@code base} that a class stands in: "core" for dev.seaworthy.engine.core.quorum.Majority. */
    private static Optional<String> below(JavaClass type, String base) {
        String name = type.getPackageName();
        if (!name.startsWith(base + ".")) {
            return Optional.empty();
        }
        String rest = name.substring(base.length() + 1);
        int dot = rest.indexOf('.');
        return Optional.of(dot < 0 ? rest : rest.substring(0, dot));
    }
}

package dev.seaworthy.zoo;

import dev.seaworthy.sweep.Sweeps;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import net.bytebuddy.agent.ByteBuddyAgent;

/**
 * One simulator into which bug after bug is patched by redefining classes. The code that the JIT has compiled stays
 * valid except around the patch, whereas a new class loader for each bug spends most of its time on warming up. For one
 * thread.
 */
public final class PatchableSimulator {
    /** Such a class may hold the table of a switch, which its initializer has filled for the original code. */
    private static final Pattern SYNTHETIC = Pattern.compile(".*\\$\\d+");

    private final PatchedClassLoader loader = new PatchedClassLoader(Map.of(), Sweeps.PACKAGES);
    private final PatchedRunner runs = new PatchedRunner(loader);
    /** The names of the classes that differ from the originals. */
    private List<String> patched = List.of();

    /** Null if this JVM does not allow an agent. */
    private static final class Agent {
        static final Instrumentation INSTRUMENTATION = attach();

        private static Instrumentation attach() {
            try {
                return ByteBuddyAgent.install();
            } catch (IllegalStateException unavailable) {
                return null;
            }
        }
    }

    /**
     * Returns a simulator with this bug, valid until the next call. Static initializers do not run again. If the patch
     * changes more than the bodies of methods, that simulator is a new one.
     */
    public PatchedRunner with(PatchedBuild build) {
        return build.changesOnlyMethods() && Agent.INSTRUMENTATION != null && redefine(build.classes())
                ? runs
                : new PatchedRunner(build);
    }

    /** Changes either all classes or none. */
    private boolean redefine(Map<String, byte[]> broken) {
        try {
            Map<String, byte[]> wanted = new TreeMap<>();
            for (String name : patched) {
                wanted.put(name, loader.bytesOf(name));
            }
            List<String> changed = new ArrayList<>();
            for (Map.Entry<String, byte[]> type : broken.entrySet()) {
                if (!Arrays.equals(type.getValue(), loader.bytesOf(type.getKey()))) {
                    changed.add(type.getKey());
                    wanted.put(type.getKey(), type.getValue());
                }
            }
            if (changed.stream().anyMatch(SYNTHETIC.asMatchPredicate())) {
                return false;
            }
            List<ClassDefinition> definitions = new ArrayList<>();
            for (Map.Entry<String, byte[]> type : wanted.entrySet()) {
                definitions.add(new ClassDefinition(loader.loadClass(type.getKey()), type.getValue()));
            }
            Agent.INSTRUMENTATION.redefineClasses(definitions.toArray(ClassDefinition[]::new));
            patched = changed;
            return true;
        } catch (ClassNotFoundException | UnmodifiableClassException | UnsupportedOperationException addsMembers) {
            return false;
        }
    }
}

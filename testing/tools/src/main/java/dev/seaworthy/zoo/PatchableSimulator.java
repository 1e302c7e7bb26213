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
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;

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
                byte[] original = loader.bytesOf(type.getKey());
                if (!Arrays.equals(type.getValue(), original)) {
                    if (SYNTHETIC.matcher(type.getKey()).matches()
                            && !Arrays.equals(withoutLineNumbers(type.getValue()), withoutLineNumbers(original))) {
                        return false;
                    }
                    changed.add(type.getKey());
                    wanted.put(type.getKey(), type.getValue());
                }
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

    /** A patch that adds or removes a line changes the class files of all the code below it. */
    private static byte[] withoutLineNumbers(byte[] classFile) {
        ClassWriter writer = new ClassWriter(0);
        new ClassReader(classFile).accept(writer, ClassReader.SKIP_DEBUG);
        return writer.toByteArray();
    }
}

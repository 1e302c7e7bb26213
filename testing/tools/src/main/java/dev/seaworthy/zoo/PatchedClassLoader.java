package dev.seaworthy.zoo;

import dev.seaworthy.sim.RunSink;
import dev.seaworthy.sim.campaign.ScenarioRunner;
import dev.seaworthy.sim.campaign.ScenarioVerdict;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.schedule.Explorer;
import java.io.IOException;
import java.io.InputStream;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/**
 * Holds a second engine and a second simulator: broken classes where there are some, copies of the good ones elsewhere,
 * so that all of them are linked to each other and none to the originals. {@link ScenarioRunner} and the types it
 * speaks in are the originals. Assertions are on.
 */
public final class PatchedClassLoader extends ClassLoader {
    private static final List<String> OWN_PACKAGES = List.of(
            "dev.seaworthy.engine.",
            "dev.seaworthy.storage.",
            "dev.seaworthy.kv.",
            "dev.seaworthy.server.",
            "dev.seaworthy.retry.",
            "dev.seaworthy.client.",
            "dev.seaworthy.typed.",
            "dev.seaworthy.sim.");
    private static final List<String> SHARED =
            List.of(ScenarioRunner.class.getName(), ScenarioVerdict.class.getName(), RunSink.class.getName());

    /** The package of the events, which are data that both simulators understand. */
    private static final String SHARED_PACKAGE = RunEvent.class.getPackageName() + ".";

    static {
        registerAsParallelCapable();
    }

    private final Map<String, byte[]> broken;
    private final List<String> packages;

    /** A loader in which these classes, by binary name, stand in for the good ones. */
    public PatchedClassLoader(Map<String, byte[]> broken) {
        this(broken, List.of());
    }

    /** @param morePackages the prefixes of further classes that it defines itself */
    public PatchedClassLoader(Map<String, byte[]> broken, List<String> morePackages) {
        super(PatchedClassLoader.class.getClassLoader());
        this.broken = broken;
        packages = Stream.concat(OWN_PACKAGES.stream(), morePackages.stream()).toList();
        setDefaultAssertionStatus(true);
    }

    /** The simulator in this loader. */
    public ScenarioRunner runner() {
        Iterator<ScenarioRunner> runners =
                ServiceLoader.load(ScenarioRunner.class, this).iterator();
        if (!runners.hasNext()) {
            throw new IllegalStateException("there is no simulator on the class path");
        }
        return runners.next();
    }

    /** Creates an instance of this loader's copy of a class, as a type that both loaders share. */
    public <T> T instanceOf(Class<? extends T> original, Class<T> shared) {
        try {
            return loadClass(original.getName())
                    .asSubclass(shared)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot load " + original.getName(), e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (SHARED.contains(name)
                || name.startsWith(SHARED_PACKAGE)
                || name.startsWith(Explorer.class.getPackageName() + ".")
                || packages.stream().noneMatch(name::startsWith)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            if (loaded == null) {
                byte[] bytes = bytesOf(name);
                loaded = defineClass(name, bytes, 0, bytes.length);
            }
            if (resolve) {
                resolveClass(loaded);
            }
            return loaded;
        }
    }

    /** The class file from which this loader defines a class. */
    byte[] bytesOf(String name) throws ClassNotFoundException {
        byte[] bytes = broken.get(name);
        if (bytes != null) {
            return bytes;
        }
        try (InputStream good = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (good == null) {
                throw new ClassNotFoundException(name);
            }
            return good.readAllBytes();
        } catch (IOException failure) {
            throw new ClassNotFoundException(name, failure);
        }
    }
}

package dev.seaworthy.cli.check;

import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.model.Models;
import dev.seaworthy.cli.common.BadInputException;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Creates a user's {@link Model} from its class. Stateless. */
final class ModelLoader {
    private ModelLoader() {}

    /**
     * The class loader stays open until the command ends.
     *
     * @param classPath folders, jars and {@code DIR/*}, in addition to the command's own classes
     * @throws BadInputException if there is no such class, it is no model, or it cannot be created
     */
    static Model<?> load(String name, String classPath) {
        try {
            Class<?> type =
                    Class.forName(name, true, new URLClassLoader(urls(classPath), Model.class.getClassLoader()));
            if (!Model.class.isAssignableFrom(type)) {
                throw new BadInputException("--model: " + name + " does not implement " + Model.class.getName());
            }
            return (Model<?>) type.getConstructor().newInstance();
        } catch (ClassNotFoundException missing) {
            throw new BadInputException(
                    "there is no model '" + name + "'; there are " + String.join(", ", Models.names())
                            + ". For a class of your own, give its full name and --classpath",
                    missing);
        } catch (InvocationTargetException | ExceptionInInitializerError thrown) {
            throw new BadInputException("--model: creating " + name + " threw " + thrown.getCause(), thrown);
        } catch (ReflectiveOperationException unfit) {
            throw new BadInputException(
                    "--model: " + name + " must be public, and have a public constructor without parameters", unfit);
        } catch (IOException | LinkageError unreadable) {
            throw new BadInputException("--model: cannot load " + name + ": " + unreadable, unreadable);
        }
    }

    private static URL[] urls(String classPath) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (String entry : classPath.isEmpty() ? new String[0] : classPath.split(File.pathSeparator, -1)) {
            boolean isAll = entry.endsWith("*");
            Path path = Path.of(isAll ? entry.substring(0, entry.length() - 1) : entry);
            try (Stream<Path> paths = isAll ? Files.list(path) : Stream.of(path)) {
                for (Path each : paths.sorted().toList()) {
                    urls.add(each.toUri().toURL());
                }
            }
        }
        return urls.toArray(new URL[0]);
    }

    /** The error for an exception during a check, with the line of the model that it came through. */
    static BadInputException failureOf(Model<?> model, Throwable thrown) {
        String type = model.getClass().getName();
        String where = Arrays.stream(thrown.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith(type))
                .findFirst()
                .map(frame -> " at " + frame)
                .orElse("");
        return new BadInputException("the model " + type + " failed with " + thrown + where, thrown);
    }
}

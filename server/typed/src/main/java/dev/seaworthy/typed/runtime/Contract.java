package dev.seaworthy.typed.runtime;

import dev.seaworthy.client.RequiredLibrary;
import dev.seaworthy.typed.Version;
import dev.seaworthy.typed.codec.Decoder;
import dev.seaworthy.typed.codec.Encoder;
import dev.seaworthy.typed.codec.Schema;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The interface of a service: all that a client has to know. Immutable.
 *
 * @param methods by their names
 */
public record Contract(Class<?> type, int version, int minimumVersion, Map<String, ServiceMethod> methods) {
    private static final ClassValue<Contract> KNOWN = new ClassValue<>() {
        @Override
        protected Contract computeValue(Class<?> type) {
            return inspect(type);
        }
    };

    /** Answers the calls of a {@link #proxy}. */
    public interface Handler {
        Object handle(Invocation invocation) throws Exception;
    }

    /** @throws IllegalArgumentException if the interface is not supported */
    public static Contract of(Class<?> type) {
        return KNOWN.get(type);
    }

    /** Uses Jackson once, so that a version that is too old fails the start instead of every call. */
    private static void requireJackson() {
        try {
            byte[] json = new Encoder(1).encode(out -> out.json().writeNull());
            Decoder.decode("null", json, 1, in -> null);
        } catch (LinkageError e) {
            RequiredLibrary.diagnose(e, RequiredLibrary.jackson("2.15.0"));
            throw e;
        }
    }

    private static Contract inspect(Class<?> type) {
        requireJackson();
        if (!type.isInterface() || type.isSealed()) {
            throw new IllegalArgumentException(type.getName() + " must be an interface that is not sealed");
        }
        Version declared = type.getAnnotation(Version.class);
        int version = declared == null ? 1 : declared.value();
        int minimum = declared == null ? 1 : declared.minimum();
        if (minimum < 1 || minimum > version) {
            throw new IllegalArgumentException("@Version of " + type.getSimpleName() + " needs 1 <= minimum <= value");
        }
        Map<String, ServiceMethod> methods = new TreeMap<>();
        for (Method method : type.getMethods()) {
            if (!Modifier.isStatic(method.getModifiers())
                    && methods.put(method.getName(), ServiceMethod.of(method)) != null) {
                throw new IllegalArgumentException(type.getSimpleName() + "." + method.getName()
                        + " is overloaded, but calls are stored by name: rename one");
            }
        }
        // That checks the versions of all parts.
        methods.values().forEach(it -> it.describe(new Schema(version)));
        return new Contract(type, version, minimum, Collections.unmodifiableMap(methods));
    }

    /** Implements the interface. */
    @SuppressWarnings("ReferenceEquality") // this is the proxy's equals
    public Object proxy(Handler handler) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
            if (method.getDeclaringClass() != Object.class) {
                return handler.handle(new Invocation(
                        methods.get(method.getName()), arguments == null ? List.of() : Arrays.asList(arguments)));
            }
            return switch (method.getName()) {
                case "equals" -> proxy == arguments[0];
                case "hashCode" -> System.identityHashCode(proxy);
                default -> "client of " + type.getName();
            };
        });
    }
}

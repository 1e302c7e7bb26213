package dev.seaworthy.typed.codec;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The structure of all that a service stores, by path, with the version that has added each part. Its text has the
 * service's version in the first line, and then a line for each path: the path, its version and its type, separated by
 * tabs. Not thread safe while it is being built.
 */
public final class Schema {
    private static final int BYTES_MAX = 256 << 10;

    private static final String RETIRED = "retired";

    /** The type of a retired part is that word and its placeholder, and its version the one that has removed it. */
    private record Item(int since, String type) {
        boolean isRetired() {
            return type.startsWith(RETIRED);
        }
    }

    private final int version;
    private final TreeMap<String, Item> items = new TreeMap<>();
    private int bytes;

    /** A path that is being described. */
    public final class Place {
        private final Place parent;
        private final String path;
        private final int since;
        private Codec entered;

        private Place(Place parent, String path, int since) {
            if (since < 1 || since > version) {
                throw new IllegalArgumentException(
                        path + " is new in version " + since + ", but the service has the versions 1 to " + version
                                + ": state its version with @Version on the interface");
            }
            this.parent = parent;
            this.path = path;
            this.since = parent == null ? since : Math.max(since, parent.since);
        }

        public Place child(String name, int childSince) {
            return new Place(this, path + "." + name, childSince);
        }

        public void add(String type) {
            items.put(path, new Item(since, type));
            bytes += line(path).getBytes(StandardCharsets.UTF_8).length;
            if (bytes > BYTES_MAX) {
                throw new LimitExceededException("at " + path + ", the schema", BYTES_MAX, "bytes");
            }
        }

        /** @param placeholder empty unless it is a component */
        public void retire(int removedIn, String placeholder) {
            if (removedIn < 2 || removedIn > version) {
                throw new IllegalArgumentException(path + " is retired in version " + removedIn
                        + ", but that must be from 2 to the service's @Version, which is " + version);
            }
            new Place(parent, path, removedIn).add((RETIRED + " " + placeholder).strip());
        }

        /** Adds a type with parts. Returns false if it is within itself, so that they must not be added again. */
        boolean enter(Codec codec, String type) {
            for (Place outer = parent; outer != null; outer = outer.parent) {
                if (codec.equals(outer.entered)) {
                    add("as " + outer.path);
                    return false;
                }
            }
            entered = codec;
            add(type);
            return true;
        }
    }

    public Schema(int version) {
        this.version = version;
    }

    /** The inverse of {@link #toString}. */
    public static Schema parse(String text) {
        Schema schema = new Schema(Integer.parseInt(text.lines().findFirst().orElseThrow()));
        text.lines()
                .skip(1)
                .map(line -> line.split("\t", -1))
                .forEach(it -> schema.items.put(it[0], new Item(Integer.parseInt(it[1]), it[2])));
        return schema;
    }

    /** The version of the code that it describes. */
    public int version() {
        return version;
    }

    public Place root(String name, int since) {
        return new Place(null, name, since);
    }

    /** The first way in which this schema differs from a stored one, in the versions that the cluster has used. */
    public Optional<String> conflictWith(Schema stored, int clusterVersion) {
        if (version < clusterVersion) {
            return Optional.of("the cluster runs version " + clusterVersion + ", but this code has version " + version
                    + ": upgrade it");
        }
        int used = Math.min(clusterVersion, stored.version);
        return Stream.concat(stored.items.keySet().stream(), items.keySet().stream())
                .filter(path -> !isWithinRetired(path) && !stored.isWithinRetired(path))
                .flatMap(path -> conflict(stored.items.get(path), items.get(path), used).map(path::concat).stream())
                .findFirst();
    }

    private boolean isWithinRetired(String path) {
        for (int dot = path.indexOf('.'); dot >= 0; dot = path.indexOf('.', dot + 1)) {
            Item outer = items.get(path.substring(0, dot));
            if (outer != null && outer.isRetired()) {
                return true;
            }
        }
        return false;
    }

    public boolean has(String path) {
        return items.containsKey(path);
    }

    /** The type at a path, as its line has it. */
    public String typeOf(String path) {
        return items.get(path).type();
    }

    /** The version that has added a path. */
    public int sinceOf(String path) {
        return items.get(path).since();
    }

    /** The names of the parts of a path that are not retired, in their order. */
    public List<String> childrenOf(String path) {
        return namesAfter(path + ".", 0);
    }

    /** The same for the roots of one kind, such as {@code table}. */
    public List<String> namesOf(String kind) {
        return namesAfter(kind + " ", kind.equals("index") ? 1 : 0);
    }

    private List<String> namesAfter(String prefix, int dots) {
        return items.subMap(prefix, prefix + Character.MAX_VALUE).entrySet().stream()
                // A retired outbox keeps its rows.
                .filter(it -> !it.getValue().isRetired() || prefix.equals("outbox "))
                .map(it -> it.getKey().substring(prefix.length()))
                .filter(name -> name.chars().filter(it -> it == '.').count() == dots)
                .toList();
    }

    /** The last version that has retired a part; 0 if none has. */
    public int lastRetirement() {
        return items.values().stream()
                .filter(Item::isRetired)
                .mapToInt(Item::since)
                .max()
                .orElse(0);
    }

    /** A part that this schema retires, and a stored one still has. */
    public Optional<String> retiredPartOf(Schema stored) {
        return items.keySet().stream()
                .filter(it -> items.get(it).isRetired()
                        && stored.has(it)
                        && !stored.items.get(it).isRetired())
                .findFirst();
    }

    private static Optional<String> conflictOfRetirement(Item stored, Item own, int used) {
        if (own.since() <= used) {
            return Optional.of(" is still in use: retire it in version " + (used + 1) + ", and raise @Version");
        }
        String placeholder = own.type().substring(RETIRED.length()).strip();
        String form = switch (stored.type().split(" ", -1)[0]) {
            case "Optional", "as" -> ".*";
            case "Boolean" -> "true|false";
            case "Integer", "Long" -> "-?\\d+";
            case "Double" -> "[-\\d].*";
            case "List", "Set", "Map" -> "\\[.*";
            case "record", "sealed" -> "\\{.*";
            default -> "\".*";
        };
        return Optional.of(" had the type " + stored.type() + ", so its placeholder cannot be " + placeholder)
                .filter(any -> !placeholder.isEmpty() && !placeholder.matches(form));
    }

    private static Optional<String> conflict(Item stored, Item own, int used) {
        if (stored != null && stored.isRetired() && stored.since() > used) {
            // Newer code has stored the first schema of a cluster whose version still has this part.
            return Optional.empty();
        } else if (stored == null || stored.since() > used) {
            return Optional.of(" is new: mark it with @Since(" + (used + 1)
                            + "), or a table, index or topic with since, and raise @Version")
                    .filter(any -> own != null && own.since() <= used);
        } else if (own == null) {
            return Optional.of(" was removed or renamed: put it back, or use @Retired or @StoredAs");
        } else if (own.isRetired() && !stored.isRetired()) {
            return conflictOfRetirement(stored, own, used);
        } else if (stored.type().equals("Integer") && own.type().equals("Long")) {
            return Optional.of(" was changed from Integer to Long: mark it with @LongSince(" + (used + 1)
                    + "), and raise @Version, or change it back if it is no component, argument or result");
        } else if (!own.type().equals(stored.type())) {
            return Optional.of(" was changed from " + stored.type() + " to " + own.type()
                    + ": change it back, and add a new one instead");
        }
        return Optional.of(" was added in version " + stored.since() + ", not " + own.since() + ": correct its @Since")
                .filter(any -> own.since() != stored.since());
    }

    private String line(String path) {
        return path + "\t" + items.get(path).since() + "\t" + items.get(path).type() + "\n";
    }

    @Override
    public String toString() {
        return items.keySet().stream().map(this::line).collect(Collectors.joining("", version + "\n", ""));
    }
}

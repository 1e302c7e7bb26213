package dev.seaworthy.typed.codec;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A map in the order of its keys' JSON. In a hash table, a client could choose records that collide, and block every
 * replica. Not thread safe while it is filled.
 */
final class JsonSortedMap extends AbstractMap<Object, Object> {
    private final Function<Object, byte[]> encode;
    final TreeMap<byte[], Map.Entry<Object, Object>> byJson = new TreeMap<>(Arrays::compareUnsigned);

    JsonSortedMap(Function<Object, byte[]> encode) {
        this.encode = encode;
    }

    @Override
    public Object put(Object key, Object value) {
        return valueOf(byJson.put(encode.apply(key), new AbstractMap.SimpleImmutableEntry<>(key, value)));
    }

    @Override
    public Object get(Object key) {
        try {
            return valueOf(byJson.get(encode.apply(key)));
        } catch (IllegalArgumentException cannotBeStored) {
            return null;
        }
    }

    private static Object valueOf(Map.Entry<Object, Object> entry) {
        return entry == null ? null : entry.getValue();
    }

    @Override
    public boolean containsKey(Object key) {
        return get(key) != null;
    }

    @Override
    public Set<Map.Entry<Object, Object>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Map.Entry<Object, Object>> iterator() {
                return byJson.values().iterator();
            }

            @Override
            public int size() {
                return byJson.size();
            }
        };
    }
}

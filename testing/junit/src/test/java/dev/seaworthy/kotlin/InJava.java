package dev.seaworthy.kotlin;

import dev.seaworthy.typed.LongSince;
import dev.seaworthy.typed.Retired;
import dev.seaworthy.typed.Since;
import dev.seaworthy.typed.StoredAs;
import dev.seaworthy.typed.Version;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The Java declarations whose format {@code FormatTest.kt} expects of the equal ones in Kotlin. */
@Version(2)
public interface InJava {
    sealed interface Shape {}

    record Circle(int radius) implements Shape {}

    record Group(List<Shape> parts) implements Shape {}

    @Since(2)
    record Dot() implements Shape {}

    sealed interface Fill {}

    record Solid(String color) implements Fill {}

    record Clear() implements Fill {}

    record Key(String zone, String area, long number) {}

    record Page<T>(List<T> items) {}

    @Retired(name = "old", since = 2, placeholder = "0")
    record Drawing(
            Key key,
            @StoredAs("name") String title,
            @LongSince(2) long views,
            Map<String, Set<Fill>> fills,
            Optional<Shape> frame,
            Page<Shape> page,
            int secret,
            @Since(2) String author,
            @Since(2) List<String> tags,
            @Since(2) boolean isPublic) {}

    List<Shape> draw(Drawing drawing, List<Shape> shapes, Map<Key, List<Fill>> fills, @Since(2) int copies);
}

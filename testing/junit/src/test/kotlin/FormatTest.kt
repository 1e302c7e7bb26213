package dev.seaworthy.kotlin.compiled

import dev.seaworthy.kotlin.InJava
import dev.seaworthy.typed.LongSince
import dev.seaworthy.typed.Retired
import dev.seaworthy.typed.Since
import dev.seaworthy.typed.StoredAs
import dev.seaworthy.typed.Table
import dev.seaworthy.typed.Version
import dev.seaworthy.typed.codec.Codecs
import dev.seaworthy.typed.codec.Decoder
import dev.seaworthy.typed.codec.Encoder
import dev.seaworthy.typed.codec.KeyBuffer
import dev.seaworthy.typed.codec.KeyCodec
import dev.seaworthy.typed.runtime.Contract
import dev.seaworthy.typed.runtime.Definition
import dev.seaworthy.typed.runtime.MemoryMachine
import java.util.Optional
import org.junit.jupiter.api.Assertions.assertArrayEquals
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertSame
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test

class FormatTest {
    sealed interface Shape

    data class Circle(var radius: Int) : Shape

    data class Group(val parts: List<Shape>) : Shape

    @Since(2)
    data object Dot : Shape

    sealed class Fill(val isVisible: Boolean)

    data class Solid(val color: String = "red") : Fill(true) {
        constructor(gray: Int) : this("gray $gray")

        val isRed get() = color == "red"
    }

    object Clear : Fill(false)

    data class Key(val zone: String, internal val area: String, val number: Long)

    data class Page<out T>(val items: List<T>)

    @Retired(name = "old", since = 2, placeholder = "0")
    data class Drawing(
        val key: Key,
        @StoredAs("name") val title: String,
        @LongSince(2) val views: Long,
        val fills: Map<String, Set<Fill>>,
        val frame: Optional<Shape>,
        val page: Page<Shape>,
        private val secret: Int,
        @Since(2) val author: String = "",
        @field:Since(2) val tags: List<String> = emptyList(),
        @get:Since(2) val isPublic: Boolean = false,
    )

    @Version(2)
    interface InKotlin {
        fun draw(drawing: Drawing, shapes: List<Shape>, fills: Map<Key, List<Fill>>, @Since(2) copies: Int): List<Shape>
    }

    /** Kotlin 2.3 puts an annotation without a target only there. */
    @JvmRecord
    data class Released(@param:Since(2) val title: String)

    @JvmRecord
    data class Titled(@Since(2) val title: String)

    private val drawing = Drawing(
        Key("z", "a", 7), "sun", 3, mapOf("sky" to setOf(Solid(), Clear)), Optional.of(Circle(1)),
        Page(listOf(Group(listOf(Circle(2))))), 9, "ann", listOf("new"), true)

    private fun encode(type: Class<*>, value: Any, version: Int) =
        String(Encoder(version).encode { it.write("value", Codecs.of(type, "value"), value) })

    private fun decode(type: Class<*>, json: String): Any =
        Decoder.decode("value", json.toByteArray(), 2) { Codecs.of(type, "value").read(it) }

    @Test
    fun valuesHaveTheBytesOfRecords() {
        val json = encode(Drawing::class.java, drawing, 2)
        val record = decode(InJava.Drawing::class.java, json)
        assertEquals(json, encode(InJava.Drawing::class.java, record, 2))
        assertEquals(drawing, decode(Drawing::class.java, json))
        val older = encode(InJava.Drawing::class.java, record, 1)
        assertEquals(older, encode(Drawing::class.java, drawing, 1))
        assertEquals(drawing.copy(author = "", tags = listOf(), isPublic = false), decode(Drawing::class.java, older))
        assertSame(Dot, decode(Shape::class.java, """{"Dot":{}}"""))
    }

    @Test
    fun jvmRecordKeepsItsReleasedFormat() {
        assertEquals("""{"title":"sun"}""", encode(Released::class.java, Released("sun"), 1))
    }

    @Test
    fun annotationOfAJvmRecordComponentTakesEffect() {
        assertEquals("{}", encode(Titled::class.java, Titled("sun"), 1))
    }

    @Test
    fun keysHaveTheBytesOfRecords() {
        val codec = KeyCodec.of(Key::class.java, "key")
        val bytes = codec.write("key", KeyBuffer(ByteArray(0)), drawing.key).toBytes()
        val record = InJava.Key("z", "a", 7)
        assertArrayEquals(KeyCodec.of(record.javaClass, "key").write("key", KeyBuffer(ByteArray(0)), record).toBytes(), bytes)
    }

    private fun <S> schemaOf(type: Class<S>, table: Table<*, *>): String {
        val schema = MemoryMachine(Definition(Contract.of(type), { Any() }, listOf(table))).stampSchema(2)
        return schema.also { assertTrue("table t.value.name" in it, it) }
    }

    @Test
    fun schemaIsThatOfRecords() {
        assertEquals(
            schemaOf(InJava::class.java, Table.of("t", InJava.Key::class.java, InJava.Drawing::class.java)),
            schemaOf(InKotlin::class.java, Table.of("t", Key::class.java, Drawing::class.java)))
    }
}

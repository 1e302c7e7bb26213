package dev.seaworthy.kotlin.compiled

import dev.seaworthy.typed.Service
import dev.seaworthy.typed.Since
import dev.seaworthy.typed.Table
import dev.seaworthy.typed.Version
import java.math.BigDecimal
import java.time.Duration
import java.util.Optional
import org.junit.jupiter.api.Test

/** Older data gets the empty value, so a `@Since` part must have no other default. */
class DefaultValueTest {
    @Version(2)
    interface Newer {
        fun run() {}
    }

    private fun table(type: Class<*>) =
        Service.of(Newer::class.java, { object : Newer {} }, Table.of("t", Long::class.java, type))

    data class User(val id: Long, val weight: Double = 1.0, @Since(2) val active: Boolean = true)

    data class Team(val users: Map<String, List<User>>)

    sealed interface Item {
        data class Tea(@field:Since(2) val sort: String = "green") : Item
    }

    data class Dependent(val name: String, @Since(2) val nickname: String = name)

    data class Conditional(val size: Int, @Since(2) val limit: Int = if (size > 0) 1 else 0)

    data class Throwing(@Since(2) val owner: String = error("required"))

    data class Filled(@Since(2) val tags: List<String> = listOf(""))

    data class Present(@Since(2) val count: Optional<Int> = Optional.of(0))

    data class Nullable(@Since(2) val count: Int? = null)

    @JvmRecord
    data class AsRecord(@Since(2) val count: Long = 1)

    data class Wide(
        val a1: Long, val a2: Int, val a3: Int, val a4: Int, val a5: Int, val a6: Int, val a7: Int, val a8: Int,
        val b1: Int, val b2: Int, val b3: Int, val b4: Int, val b5: Int, val b6: Int, val b7: Int, val b8: Int,
        val c1: Int, val c2: Int, val c3: Int, val c4: Int, val c5: Int, val c6: Int, val c7: Int, val c8: Int,
        val d1: Int, val d2: Int, val d3: Int, val d4: Int, val d5: Int, val d6: Int, val d7: Int = 7,
        @Since(2) val lastOfMask: Int = 0, @Since(2) val firstOfMask: Int = 0, @Since(2) val last: Int = 1,
    )

    @Test
    fun propertyWithAnotherDefaultIsNamedWithItsRemedy() {
        assertFails("User.active in table t.value", "default", "Optional") { table(User::class.java) }
        assertFails("User.active in Team.users") { table(Team::class.java) }
        assertFails("Tea.sort in") { table(Item::class.java) }
        assertFails("Dependent.nickname in") { table(Dependent::class.java) }
        assertFails("Conditional.limit in") { table(Conditional::class.java) }
        assertFails("Throwing.owner in") { table(Throwing::class.java) }
        assertFails("Filled.tags in") { table(Filled::class.java) }
        assertFails("Present.count in") { table(Present::class.java) }
        assertFails("Nullable.count in") { table(Nullable::class.java) }
        assertFails("AsRecord.count in") { table(AsRecord::class.java) }
        assertFails("Wide.last in") { table(Wide::class.java) }
    }

    data class Empty(
        val mail: String,
        val old: Int = 5,
        @Since(2) val none: Int,
        @Since(2) val flag: Boolean = false,
        @Since(2) val count: Long = 0,
        @Since(2) val boxed: Int? = 0,
        @Since(2) val share: Double = 0.0,
        @Since(2) val text: String = "",
        @Since(2) val bytes: ByteArray = byteArrayOf(),
        @Since(2) val price: BigDecimal = BigDecimal.ZERO,
        @Since(2) val pause: Duration = Duration.ZERO,
        @Since(2) val maybe: Optional<String> = Optional.empty(),
        @Since(2) val list: List<String> = listOf(),
        @Since(2) val mutable: List<String> = mutableListOf(),
        @Since(2) val set: Set<String> = emptySet(),
        @Since(2) val map: Map<String, Int> = mapOf(),
    ) {
        init {
            require("@" in mail)
        }
    }

    @Test
    fun emptyDefaultsAreAcceptedWhateverTheConstructorRequires() {
        table(Empty::class.java)
    }

    @Version(2)
    interface Orders {
        fun order(customer: Long, item: String = "tea", @Since(2) count: Int = 1)
    }

    interface Base {
        fun order(item: String, count: Int = 1)
    }

    @Version(2)
    interface Overriding : Base {
        override fun order(item: String, @Since(2) count: Int)
    }

    @Version(2)
    interface Harmless {
        fun order(item: String = "tea", @Since(2) note: Optional<String> = Optional.empty()) {}

        @Since(2)
        fun cancel(@Since(2) count: Int = 1) {}
    }

    @Test
    fun argumentWithAnotherDefaultIsRefusedIfOlderCallsLackIt() {
        assertFails("argument3 of Orders.order", "default") { Service.of(Orders::class.java, { null }) }
        assertFails("argument2 of Overriding.order", "default") { Service.of(Overriding::class.java, { null }) }
        Service.of(Harmless::class.java, { object : Harmless {} })
    }
}

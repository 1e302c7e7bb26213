package dev.seaworthy.kotlin.compiled

import dev.seaworthy.junit.typed.ServiceTest
import dev.seaworthy.typed.Service
import dev.seaworthy.typed.Table
import org.junit.jupiter.api.Test

class UnsupportedTest {
    @JvmInline
    value class Id(val number: Long)

    data class WithValueClass(val name: String, val id: Id)

    data class WithValueClasses(val ids: List<Id>)

    data class WithVariable(val name: String) {
        var visits = 0
    }

    data class WithLazy(val name: String) {
        val size by lazy { name.length }
    }

    sealed class Counted {
        var count = 0
    }

    data class Inheriting(val name: String) : Counted()

    data object Counter {
        var count = 0
    }

    class Plain(val name: String)

    interface Open

    data class WithStar(val items: List<*>)

    private fun table(type: Class<*>) =
        Service.of(Runnable::class.java, { Runnable {} }, Table.of("t", Long::class.java, type))

    @Test
    fun unsupportedClassIsNamedWithItsRemedy() {
        assertFails("WithValueClass.id in table t.value", "value class", "data class") { table(WithValueClass::class.java) }
        assertFails("WithValueClasses.ids in table t.value", "value class") { table(WithValueClasses::class.java) }
        assertFails("WithVariable.visits in table t.value", "primary constructor") { table(WithVariable::class.java) }
        assertFails("WithLazy.size in", "getter") { table(WithLazy::class.java) }
        assertFails("Counted.count in", "would not be stored") { table(Counted::class.java) }
        assertFails("Counter.count in", "would not be stored") { table(Counter::class.java) }
        assertFails("Plain", "data class") { table(Plain::class.java) }
        assertFails("Open", "sealed", "JVM target 17") { table(Open::class.java) }
        assertFails("WithStar.items in") { table(WithStar::class.java) }
    }

    interface Suspending {
        suspend fun load(): String
    }

    interface TakingValueClass {
        fun pause(time: kotlin.time.Duration)
    }

    interface ReturningValueClass {
        fun next(): Id
    }

    @Test
    fun unsupportedFunctionIsNamedWithItsRemedy() {
        assertFails("Suspending.load is a suspend function", "callAsync") { Service.of(Suspending::class.java, { null }) }
        assertFails("TakingValueClass.pause takes or returns a value class", "java.time.Duration") {
            Service.of(TakingValueClass::class.java, { null })
        }
        assertFails("ReturningValueClass.next takes or") { Service.of(ReturningValueClass::class.java, { null }) }
    }

    data class Person(val nickname: String?, val age: Int?)

    interface People {
        fun add(person: Person)

        fun oldest(): Person?
    }

    class Nobody : People {
        override fun add(person: Person) {}

        override fun oldest(): Person? = null
    }

    @Test
    fun nullIsNamedWithItsRemedy() {
        val test = ServiceTest.of(Service.of(People::class.java, { Nobody() }))
        test.service().add(Person("ann", 3))
        assertFails("nickname is null: use Optional") { test.service().add(Person(null, 3)) }
        assertFails("oldest", "is null: use Optional") { test.service().oldest() }
    }

    @Test
    fun callWithoutAResultNeedsRunAsync() {
        val client = ServiceTest.of(Service.of(People::class.java, { Nobody() })).client()
        client.runAsync { it.add(Person("ann", 3)) }.join()
        assertFails("add has no result: use runAsync") { client.callAsync { it.add(Person("ann", 3)) } }
    }

    interface Caching : Runnable {
        companion object {
            val CACHE = mutableMapOf<String, String>()
        }
    }

    @Test
    fun stateInACompanionIsRefused() {
        class Rules : Caching {
            override fun run() {}
        }
        assertFails("CACHE can hold state") { Service.of(Caching::class.java, { Rules() }) }
    }
}

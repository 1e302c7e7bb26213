package dev.seaworthy.kotlin.compiled

import dev.seaworthy.junit.SimulationTest
import dev.seaworthy.junit.Trial
import dev.seaworthy.junit.typed.ServiceSimulation
import dev.seaworthy.junit.typed.ServiceTest
import dev.seaworthy.typed.Service
import dev.seaworthy.typed.Table
import dev.seaworthy.typed.Transaction
import java.time.Duration
import java.time.Instant
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertThrows
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test

fun assertFails(vararg parts: String, action: () -> Any?) {
    val failure = assertThrows(Throwable::class.java) { action() }
    val text = generateSequence(failure) { it.cause }.joinToString("\n")
    parts.forEach { assertTrue(it in text, text) }
}

class OrdersTest {
    @Test
    fun dataClassesAreArgumentsResultsRowsAndEvents() {
        val test = ServiceTest.of(OrderRules.SERVICE)
        val order = Order("ann", listOf(Item.Tea(50), Item.Milk))
        val id = test.client().callAsync { it.place(order.customer, order.items) }.join()
        assertEquals(order, test.service().find(id).get())
        assertEquals(listOf(id), test.read { it.find(OrderRules.BY_CUSTOMER, "ann").keys().toList() })
        test.advance(Duration.ofSeconds(1))
        assertEquals(listOf(order), test.events(Orders.SHIPPED))
        assertThrows(EmptyOrder::class.java) { test.service().place("ann", emptyList()) }
    }

    @SimulationTest(seeds = 2)
    fun simulationHasNoWarning(trial: Trial) {
        trial.run(
            ServiceSimulation.of(OrderRules.SERVICE)
                .calls { orders, turn -> orders.find(orders.place("ann", listOf(Item.Tea(turn.below(9).toInt()), Item.Milk))) }
                .strict())
    }

    sealed interface Stamp

    data class Dated(val day: Int) : Stamp {
        init {
            require(day < Instant.now().epochSecond)
        }
    }

    fun interface Stamps {
        fun add(stamps: List<Stamp>)
    }

    interface Clock {
        fun tick(): Instant

        companion object Tables {
            val TICKS = Table.of("ticks", String::class.java, Instant::class.java)
            val SERVICE = Service.of(Clock::class.java, ::ClockRules)
        }
    }

    class ClockRules(private val tx: Transaction) : Clock {
        override fun tick(): Instant = tx.put(Clock.TICKS, "last", Instant.now())
    }

    @Test
    fun codeCheckReadsRulesAndConstructors() {
        assertFails("ClockRules.tick", "Instant.now") {
            ServiceSimulation.of(Clock.SERVICE).calls { clock, _ -> clock.tick() }.inOneGroup()
        }
        class Rules : Stamps {
            override fun add(stamps: List<Stamp>) {}
        }
        assertFails("Dated", "Instant.now") {
            ServiceSimulation.of(Service.of(Stamps::class.java, { Rules() })).calls { _, _ -> }.inOneGroup()
        }
    }

    @Test
    fun namedCompanionOfTheInterfaceMayDefineTheService() {
        val test = ServiceTest.of(Clock.SERVICE)
        assertEquals(test.service().tick(), test.read { it.get(Clock.TICKS, "last").get() })
    }
}

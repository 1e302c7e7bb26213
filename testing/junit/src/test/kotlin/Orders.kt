package dev.seaworthy.kotlin.compiled

import dev.seaworthy.typed.OnTimer
import dev.seaworthy.typed.Query
import dev.seaworthy.typed.Service
import dev.seaworthy.typed.Table
import dev.seaworthy.typed.Topic
import dev.seaworthy.typed.Transaction
import java.time.Duration
import java.util.Optional

sealed interface Item {
    data class Tea(val grams: Int) : Item
    data object Milk : Item
}

data class Order(val customer: String, val items: List<Item>)

class EmptyOrder(message: String) : Exception(message)

interface Orders {
    @Throws(EmptyOrder::class)
    fun place(customer: String, items: List<Item>): Long

    @Query
    fun find(id: Long): Optional<Order>

    @OnTimer
    fun ship(id: Long)

    companion object {
        val SHIPPED = Topic.of("shipped", Order::class.java)
    }
}

class OrderRules(private val tx: Transaction) : Orders {
    override fun place(customer: String, items: List<Item>): Long {
        if (items.isEmpty()) throw EmptyOrder("$customer has ordered nothing")
        val id = tx.nextId("order")
        tx.put(ORDERS, id, Order(customer, items))
        tx.schedule("ship $id", Duration.ofSeconds(1), Orders::class.java) { it.ship(id) }
        return id
    }

    override fun find(id: Long): Optional<Order> = tx.get(ORDERS, id)

    override fun ship(id: Long) = tx.publish(Orders.SHIPPED, find(id).get())

    companion object {
        val ORDERS = Table.of("orders", Long::class.java, Order::class.java)
        val BY_CUSTOMER = ORDERS.index("byCustomer", String::class.java) { it.customer }
        val SERVICE = Service.of(Orders::class.java, ::OrderRules)
    }
}

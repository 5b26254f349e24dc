/**
 * The namespace leader's delete orders on a storage node. Start with {@link
 * io.rondo.dfs.node.orders.DeleteOrderExecutor}. After a crash an order may be executed again, which changes nothing.
 * None is executed for a namespace leader that was replaced.
 *
 * <h2>Chunks are deleted only by numbered orders</h2>
 *
 * <p>If a node deleted a chunk on its own, repair would copy the chunk back. So the namespace leader issues numbered
 * delete orders, even for orphans, and a node copies only from peers that have executed at least as many orders as it
 * has. A node records an order as done only once the deletion is durable, and records this on each volume. Neither a
 * power failure nor a disk that returns can thus bring deleted data back.
 */
package io.rondo.dfs.node.orders;

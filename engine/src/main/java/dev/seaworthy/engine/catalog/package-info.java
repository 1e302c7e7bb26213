/**
 * The catalog of a cluster of hosts: which groups exist, and which hosts hold their replicas. It is the state machine
 * of group 0, of which every host is a member. Start with {@link dev.seaworthy.engine.catalog.GroupCatalog}.
 *
 * <ul>
 *   <li>Neither the id of a deleted group nor that of a retired replica is ever used again.
 *   <li>A replica is retired only after the group's leader has confirmed a committed configuration without it, or when
 *       an operator restores the group.
 *   <li>Each host's commands are executed at most once, however often the network repeats them.
 * </ul>
 */
package dev.seaworthy.engine.catalog;

/**
 * Measures real servers beside etcd: {@code bench/run node}, {@code watch}, {@code restart} and {@code large}.
 *
 * <p>{@link dev.seaworthy.bench.node.SeaworthyServers} and {@link dev.seaworthy.bench.node.EtcdServers} start three
 * processes each. Both speak etcd's protocol, so the same {@link dev.seaworthy.bench.node.LoadGenerator} drives them.
 * It does so in turns, so that other work on the machine affects both.
 * {@link dev.seaworthy.bench.machine.ResourceUsage}s of the processes and of the machine show the cost, and how much
 * other work there was.
 */
@ApiStatus.Internal
package dev.seaworthy.bench.node;

import org.jetbrains.annotations.ApiStatus;

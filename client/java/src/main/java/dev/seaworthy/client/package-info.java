/**
 * The Java client: for the store, and for your own state machine.
 *
 * <pre>{@code
 * try (SeaworthyClient client = new SeaworthyClient(ConnectOptions.of("10.0.0.1:2379", "10.0.0.2:2379"))) {
 *     client.put("colour", "blue").get();
 * }
 * }</pre>
 *
 * <p>Start reading at {@link dev.seaworthy.client.SeaworthyClient}. Retries, failover and deadlines are decided by the
 * deterministic {@link dev.seaworthy.retry.ClientCore}, which {@code ClientLoop} runs on one thread. A
 * {@code MemberProtocol} and {@code StoreAttempt} carry its attempts over gRPC, and {@code StatusTable} classifies
 * their failures.
 *
 * <p>A {@link dev.seaworthy.client.GroupClient} has one such loop for each group in use, all on the same thread and
 * connections. {@link dev.seaworthy.retry.GroupTable} decides which are kept.
 */
package dev.seaworthy.client;

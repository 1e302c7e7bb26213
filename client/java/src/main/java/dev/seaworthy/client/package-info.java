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
 * deterministic {@link dev.seaworthy.retry.ClientCore}, which {@code ClientLoop} runs on one thread.
 * {@code MemberChannel} and {@code StoreAttempt} carry its attempts over gRPC, and {@code StatusTable} classifies their
 * failures.
 */
package dev.seaworthy.client;

/**
 * A client for your own state machine in a cluster.
 *
 * <pre>{@code
 * try (StateMachineClient client = new StateMachineClient(ConnectOptions.of("10.0.0.1:2379", "10.0.0.2:2379"))) {
 *     byte[] result = client.execute(command).get();
 * }
 * }</pre>
 *
 * <p>Start reading at {@link dev.seaworthy.client.StateMachineClient}. {@code Certainty}, {@code Login} and
 * {@code UnaryCall} are shared with the client of the store.
 */
package dev.seaworthy.client;

/**
 * etcd's gateway: the services of {@link dev.seaworthy.service} for clients that speak JSON over HTTP/1.1 or HTTP/2, at
 * the same port as gRPC and with the same TLS, and the pages of {@link dev.seaworthy.service.ops}.
 *
 * <ul>
 *   <li>{@link dev.seaworthy.service.http.ProtocolSelector} decides for each connection what is spoken on it.
 *   <li>{@link dev.seaworthy.service.http.HttpConnection} and {@link dev.seaworthy.service.http.Http2Requests} turn
 *       each request into an {@link dev.seaworthy.service.http.Exchange}.
 *   <li>{@link dev.seaworthy.service.http.Routes} knows which method a path calls.
 *   <li>{@link dev.seaworthy.service.http.GatewayJson} converts messages.
 *   <li>{@link dev.seaworthy.service.http.JsonCall} calls the service in this process, with all its interceptors.
 *   <li>{@link dev.seaworthy.service.http.IncrementalResponse} sends a large response in parts, as JSON or over gRPC.
 * </ul>
 *
 * <p>What clients can occupy is bounded: the numbers of connections and streams, by the server; the bodies of requests,
 * by {@link dev.seaworthy.service.http.RequestBodyBuffer}; streams, because services send no more than clients read;
 * other answers, by the interceptors.
 */
@ApiStatus.Internal
package dev.seaworthy.service.http;

import org.jetbrains.annotations.ApiStatus;

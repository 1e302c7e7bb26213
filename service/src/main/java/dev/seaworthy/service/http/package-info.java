/**
 * etcd's gateway: the services of {@link dev.seaworthy.service} for clients that speak HTTP/1.1 and JSON, at the same
 * port as gRPC and with the same TLS, and the pages of {@link dev.seaworthy.service.ops}.
 *
 * <ul>
 *   <li>{@link dev.seaworthy.service.http.ProtocolChoice} decides for each connection what is spoken on it.
 *   <li>{@link dev.seaworthy.service.http.HttpConnection} reads requests and writes responses, one after the other.
 *   <li>{@link dev.seaworthy.service.http.Routes} knows which method a path calls.
 *   <li>{@link dev.seaworthy.service.http.GatewayJson} converts messages.
 *   <li>{@link dev.seaworthy.service.http.JsonCall} calls the service in this process, with all its interceptors.
 * </ul>
 *
 * <p>A connection has at most one call at a time, and what clients can occupy is bounded: the number of connections, by
 * the server; the bodies of requests, by {@link dev.seaworthy.service.http.Body}; streams, because services send no
 * more than clients read; other answers, by the interceptors.
 */
package dev.seaworthy.service.http;

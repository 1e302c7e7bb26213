/**
 * The Spring Boot starter: it runs the application's {@link dev.seaworthy.typed.Service} bean as one member. It decides
 * nothing about the cluster, and only connects a {@link dev.seaworthy.service.RaftServer} to Boot's properties, probes,
 * metrics and observations. Start reading at {@link dev.seaworthy.spring.SeaworthyAutoConfiguration}.
 *
 * <p>One jar serves Boot 3.4 and Boot 4, so it uses only types that both have. The exception is the health indicator,
 * which exists once for each.
 */
package dev.seaworthy.spring;

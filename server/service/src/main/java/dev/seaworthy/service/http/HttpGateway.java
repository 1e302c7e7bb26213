package dev.seaworthy.service.http;

import com.fasterxml.jackson.core.JsonFactory;
import dev.seaworthy.service.ops.PageProvider;
import io.grpc.ServerCredentials;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerTransportFilter;
import io.grpc.netty.InternalNettyServerCredentials;
import io.netty.handler.ssl.SslContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/**
 * What a member offers at its port for clients to those that do not speak gRPC: its services as JSON, and pages.
 * Thread-safe.
 */
public final class HttpGateway {
    /** The largest size of the headers of a request in bytes, in any version of HTTP. */
    public static final int HEADERS_BYTES_MAX = 16_384;

    private static final int PAGES_AT_ONCE_MAX = 32;

    /** One connection gets half of that part of the heap, which is what admission control lets wait. */
    static final int HEAP_DIVISOR = 8;

    private final PageProvider pages;
    private final Routes routes;
    private final ServiceGateway typed;
    private final List<ServerTransportFilter> filters;
    private final MessageLimits limits;
    private final JsonFactory parsers;
    private final RequestMemory requestMemory;
    private final Semaphore pagesAtOnce = new Semaphore(PAGES_AT_ONCE_MAX);

    /**
     * Opens nothing yet.
     *
     * @param services with all their interceptors
     * @param filters complete the attributes of a connection after its handshake
     */
    public HttpGateway(
            PageProvider pages, List<ServerServiceDefinition> services, List<ServerTransportFilter> filters) {
        this(pages, services, filters, MessageLimits.DEFAULT, ServiceGateway.Backend.NONE);
    }

    /** The same with other limits than {@link MessageLimits#DEFAULT}, and with typed services. */
    public HttpGateway(
            PageProvider pages,
            List<ServerServiceDefinition> services,
            List<ServerTransportFilter> filters,
            MessageLimits limits,
            ServiceGateway.Backend backend) {
        typed = new ServiceGateway(backend);
        this.limits = limits;
        parsers = GatewayJson.factory(limits);
        requestMemory = new RequestMemory(Math.max(
                Runtime.getRuntime().maxMemory() / HEAP_DIVISOR,
                2 * (limits.jsonBytesMax() + MessageLimits.DEFAULT.jsonBytesMax())));
        this.pages = pages;
        this.routes = new Routes(services);
        this.filters = List.copyOf(filters);
    }

    /**
     * Lets a gRPC server decide for each connection what is spoken on it, and serves those that do not speak gRPC.
     *
     * @param tls with the application protocols of both; plaintext if empty
     * @param handshakes hears of connections that have completed their handshake
     */
    public ServerCredentials serverCredentials(Optional<SslContext> tls, ServerTransportFilter handshakes) {
        List<ServerTransportFilter> all = new ArrayList<>(filters);
        all.add(handshakes);
        return InternalNettyServerCredentials.create(new ProtocolSelector(this, tls, all));
    }

    /** The limits on messages, which the gRPC server on the same port has to share. */
    public MessageLimits limits() {
        return limits;
    }

    JsonFactory parsers() {
        return parsers;
    }

    PageProvider pages() {
        return pages;
    }

    /** How many pages may be written or unread at a time, because they are large. */
    Semaphore pagesAtOnce() {
        return pagesAtOnce;
    }

    ServiceGateway services() {
        return typed;
    }

    Routes routes() {
        return routes;
    }

    RequestMemory requestMemory() {
        return requestMemory;
    }
}

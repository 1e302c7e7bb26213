package dev.seaworthy.service.http;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.util.NetUtil;
import java.util.Set;

/**
 * Keeps web pages from calling methods: any site could otherwise write to a server that its reader can reach. Only the
 * server's own page may make the few calls that it needs, none of which changes data. Stateless.
 */
final class OriginCheck {
    static final String REFUSED = "seaworthy: web pages may not call methods";

    private static final String NAME_REFUSED =
            "seaworthy: without TLS, the page works only at an IP address or at localhost: open it there";

    private static final Set<String> METHODS_OF_PAGE = Set.of("$describe", "$scan", "$calls");

    private static final Set<String> PATHS_OF_PAGE = Set.of(
            "/v3/auth/authenticate",
            "/v3/auth/status",
            "/v3/maintenance/status",
            "/v3/cluster/member/list",
            "/v3/groups/host/status",
            "/v3/groups/replica/status");

    private OriginCheck() {}

    /** Null if the POST may be served. Only browsers send the header {@code Origin}. */
    static String objectionTo(HttpRequest request, Attributes connection) {
        String origin = request.headers().get(HttpHeaderNames.ORIGIN);
        if (origin == null) {
            return null;
        }
        boolean isEncrypted = connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION) != null;
        String host = request.headers().get(HttpHeaderNames.HOST, "");
        if (!origin.equalsIgnoreCase((isEncrypted ? "https://" : "http://") + host) || !isForPage(request)) {
            return REFUSED;
        }
        // Another site can point its own name at this server (DNS rebinding), but has no certificate for that.
        String name = host.replaceFirst(":\\d+$", "");
        return isEncrypted
                        || name.equals("localhost")
                        || NetUtil.isValidIpV4Address(name)
                        || NetUtil.isValidIpV6Address(name)
                ? null
                : NAME_REFUSED;
    }

    private static boolean isForPage(HttpRequest request) {
        String path = Routes.pathOf(request.uri());
        ServiceGateway.Target target = ServiceGateway.Target.of(path);
        return target == null ? PATHS_OF_PAGE.contains(path) : METHODS_OF_PAGE.contains(target.method());
    }
}

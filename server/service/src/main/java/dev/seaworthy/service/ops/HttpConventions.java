package dev.seaworthy.service.ops;

import io.netty.handler.codec.DateFormatter;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpResponse;
import java.time.Instant;
import java.util.Date;
import java.util.regex.Pattern;

/** What the port for clients and the port for probes have in common as HTTP servers. Thread-safe. */
public final class HttpConventions {
    private static final Pattern SCHEME_AND_AUTHORITY = Pattern.compile("^https?://[^/?]*/?", Pattern.CASE_INSENSITIVE);

    private HttpConventions() {}

    /**
     * The settings of a request decoder with these limits in bytes. Lines of the head may end in LF alone (RFC 9112
     * 2.2); the lines of chunks may not.
     */
    public static HttpDecoderConfig decoderConfig(int lineBytesMax, int headersBytesMax) {
        HttpDecoderConfig config =
                new HttpDecoderConfig().setMaxInitialLineLength(lineBytesMax).setMaxHeaderSize(headersBytesMax);
        try {
            return config.setStrictLineParsing(false);
        } catch (NoSuchMethodError olderNetty) {
            // The versions that early releases of Spring Boot 3.4 pin are never strict, not even about chunks.
            return config;
        }
    }

    /** The path and query of a request's target, which may be in absolute form (RFC 9112 3.2.2). */
    public static String originForm(String target) {
        return SCHEME_AND_AUTHORITY.matcher(target).replaceFirst("/");
    }

    /** Sets the content type and the headers that every response has. */
    public static void describe(HttpResponse response, String contentType) {
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, contentType)
                .set(HttpHeaderNames.DATE, DateFormatter.format(Date.from(Instant.now())))
                .set(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE)
                .set("X-Content-Type-Options", "nosniff");
    }
}

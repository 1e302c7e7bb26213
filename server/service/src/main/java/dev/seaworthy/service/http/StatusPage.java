package dev.seaworthy.service.http;

import dev.seaworthy.service.ops.OpsResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/**
 * The static files of the page at {@code /ui}. They hold no data: the script asks for it with the calls that
 * {@link OriginCheck} permits, and with the rights of its reader. Immutable.
 */
final class StatusPage {
    /** Trusted Types make the browser refuse every assignment of text as HTML. */
    static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self';"
            + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'";

    private static final OpsResponse HTML = load("ui.html", "text/html");
    private static final OpsResponse CSS = load("ui.css", "text/css");
    private static final OpsResponse SCRIPT = load("ui.js", "text/javascript");

    private StatusPage() {}

    /** Null if the target of a request is no file of the page. */
    static OpsResponse fileAt(String target) {
        return switch (Routes.pathOf(target)) {
            case "/", "/ui", "/ui/" -> HTML;
            case "/ui/ui.css" -> CSS;
            case "/ui/ui.js" -> SCRIPT;
            default -> null;
        };
    }

    /** Null in a repackaged jar that lacks the file, where the rest of the gateway must still work. */
    private static OpsResponse load(String name, String type) {
        try (InputStream in = StatusPage.class.getResourceAsStream(name)) {
            return in == null
                    ? null
                    : new OpsResponse(HttpResponseStatus.OK.code(), type + "; charset=utf-8", in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

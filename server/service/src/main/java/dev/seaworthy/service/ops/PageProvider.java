package dev.seaworthy.service.ops;

import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.LoggerFactory;

/** Provides the HTTP pages. */
@FunctionalInterface
public interface PageProvider {
    /**
     * Returns the requested page, or one that says that this is no path. A failure is logged, and becomes a page, too.
     *
     * @param uri the path and parameters as the caller sent them
     * @param accept the caller's Accept header, or an empty string
     */
    default CompletionStage<OpsResponse> answer(String uri, String accept) {
        try {
            return answer(new QueryStringDecoder(uri), accept).exceptionally(failure -> {
                LoggerFactory.getLogger(PageProvider.class).error("{} could not be answered", uri, failure);
                return OpsResponse.text(OpsResponse.INTERNAL_ERROR, "see the log of the node\n");
            });
        } catch (IllegalArgumentException e) {
            return CompletableFuture.completedFuture(OpsResponse.text(OpsResponse.BAD, "this is no path\n"));
        }
    }

    /**
     * Returns the requested page. Called by the network's thread; must not block.
     *
     * @param wanted the path and parameters
     * @param accept the caller's Accept header, or an empty string
     */
    CompletionStage<OpsResponse> answer(QueryStringDecoder wanted, String accept);
}

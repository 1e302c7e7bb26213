package dev.seaworthy.engine.group;

import dev.seaworthy.engine.core.Member;
import java.nio.ByteBuffer;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** Sends items to other hosts. It may lose any of them. Not part of the supported API. */
@FunctionalInterface
@ApiStatus.Internal
public interface BundleTransport {
    /** Makes the next frame for one process of another host. Called on the host's thread, as late as possible. */
    @FunctionalInterface
    interface Bundler {
        ByteBuffer[] bundle(List<Bundle.Item> items);
    }

    /**
     * Queues items without blocking. A {@link Bundle.Resigned} is never bundled before an earlier item, whose claim of
     * leadership would then stand.
     *
     * @param items empty for a heartbeat; the caller reuses the list
     */
    void send(Member to, List<Bundle.Item> items, Bundler bundler);
}

package dev.seaworthy.node;

import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.ReplicaService;
import dev.seaworthy.node.runtime.CallbackExecutor;
import dev.seaworthy.node.runtime.Inbox;
import dev.seaworthy.node.transport.JoinHandler;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects other threads to a {@link ReplicaService} that a node runs on its replica's thread. Give it to
 * {@link RaftNodeBuilder#service}; it serves one node. Thread-safe.
 */
@ApiStatus.Internal
public final class ServiceChannel {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceChannel.class);

    private final ReplicaService service;
    private final Object lock = new Object();
    private final Queue<Runnable> inputs = new ArrayDeque<>();
    private boolean closed;
    private volatile JoinHandler joins = JoinHandler.NONE;

    // Both are set before the node's start returns.
    private volatile Inbox<Replica> inbox;
    private volatile CallbackExecutor callbacks;

    /** Creates a channel to a service that has not started. */
    public ServiceChannel(ReplicaService service) {
        this.service = Objects.requireNonNull(service, "service");
    }

    /** Lets the service answer the nodes that ask to join. Must be called before the node starts. */
    public void serveJoins(JoinHandler handler) {
        joins = Objects.requireNonNull(handler, "handler");
    }

    JoinHandler joins() {
        return joins;
    }

    ReplicaService service() {
        return service;
    }

    void attach(Inbox<Replica> ofNode, CallbackExecutor toUsers) {
        inbox = ofNode;
        callbacks = toUsers;
    }

    /**
     * Passes an input to the service of a started node. Inputs run in order and one at a time with the service, at the
     * latest just before {@link ReplicaService#stop}. The caller has to bound how many wait.
     *
     * @param input must not block; if it throws, the node halts
     * @return false if the service has stopped, and the input will never run
     */
    public boolean post(Runnable input) {
        synchronized (lock) {
            if (closed) {
                return false;
            }
            inputs.add(input);
        }
        // If the loop has just ended, the input is run by close().
        inbox.addRequest(replica -> runNext());
        return true;
    }

    /** Runs work on the node's executor for callbacks, in order. Only for the service and its inputs. */
    public void callback(Runnable work) {
        callbacks.add(work);
    }

    private void runNext() {
        Runnable input = next();
        if (input != null) {
            input.run();
        }
    }

    private Runnable next() {
        synchronized (lock) {
            return inputs.poll();
        }
    }

    /** Called when the loop has ended, and again if it throws an {@link OutOfMemoryError}. */
    void close() {
        synchronized (lock) {
            closed = true;
        }
        for (Runnable input = next(); input != null; input = next()) {
            runDespiteFailure(input);
        }
        runDespiteFailure(service::stop);
    }

    /** The loop may have ended because the service is broken. */
    private static void runDespiteFailure(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | AssertionError e) {
            LOG.error("the service of a node has failed while it stopped", e);
        }
    }
}

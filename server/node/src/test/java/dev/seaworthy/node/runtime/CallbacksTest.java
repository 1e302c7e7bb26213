package dev.seaworthy.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.node.transport.Sockets;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.SocketChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests which thread runs callbacks, and in which order. */
@Timeout(60)
class CallbacksTest {
    @Test
    void anEventLoopServesItsConnectionsBetweenCallbacks() throws Exception {
        EventLoopGroup loop = Sockets.eventLoops(1, Thread::new);
        CompletableFuture<Void> accepted = new CompletableFuture<>();
        try {
            Channel server = new ServerBootstrap()
                    .group(loop)
                    .channelFactory(Sockets::server)
                    .childHandler(new ChannelInitializer<SocketChannel>() {
                        @Override
                        protected void initChannel(SocketChannel made) {
                            accepted.complete(null);
                        }
                    })
                    .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .sync()
                    .channel();
            CallbackExecutor callbacks = new CallbackExecutor(loop.next());
            callbacks.add(new Runnable() {
                @Override
                public void run() {
                    if (!accepted.isDone()) {
                        callbacks.add(this);
                    }
                }
            });
            callbacks.flush();
            int port = ((InetSocketAddress) server.localAddress()).getPort();
            try (Socket caller = new Socket(InetAddress.getLoopbackAddress(), port)) {
                assertTrue(caller.isConnected());
                accepted.get();
            }
        } finally {
            // If the callbacks do not let go of the thread, nothing else ends them.
            accepted.complete(null);
            loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).await();
        }
    }

    @Test
    void anExecutorThatFailsLosesNothing() {
        CallbackExecutor callbacks = new CallbackExecutor(work -> {
            throw new IllegalStateException("broken");
        });
        List<Integer> order = new ArrayList<>();
        callbacks.add(() -> order.add(1));
        assertThrows(IllegalStateException.class, callbacks::flush);
        callbacks.add(() -> order.add(2));
        callbacks.finish();
        callbacks.add(() -> order.add(3));
        callbacks.flush();
        assertEquals(List.of(1, 2, 3), order);
    }

    @Test
    void orderIsKeptWhenAnEventLoopRunsCallbacksInTurns() throws Exception {
        EventLoopGroup loop = Sockets.eventLoops(1, Thread::new);
        try {
            CallbackExecutor callbacks = new CallbackExecutor(loop.next());
            List<Integer> order = new ArrayList<>();
            CompletableFuture<Void> last = new CompletableFuture<>();
            List<Integer> expected = IntStream.range(0, 1_000).boxed().toList();
            for (int number : expected) {
                callbacks.add(() -> order.add(number));
                callbacks.flush();
            }
            callbacks.add(() -> last.complete(null));
            callbacks.finish();
            last.get();
            assertEquals(expected, order);
        } finally {
            loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).await();
        }
    }
}

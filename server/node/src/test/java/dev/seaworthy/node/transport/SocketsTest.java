package dev.seaworthy.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.storage.concurrent.DaemonThreads;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.epoll.EpollServerSocketChannel;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The build runs this test twice, with and without epoll. */
class SocketsTest {
    @Test
    void epollIsUsedOnLinuxUnlessItIsSwitchedOff() {
        boolean expected =
                System.getProperty("os.name").equals("Linux") && !Boolean.getBoolean("io.netty.transport.noNative");
        assertEquals(expected, Sockets.server() instanceof EpollServerSocketChannel);
    }

    @Test
    @Timeout(60)
    void tasksThatNeverEndDoNotKeepAReplicaFromItsConnections() throws Exception {
        EventLoopGroup loop = Sockets.replicaLoop(DaemonThreads.factory("loop"));
        CountDownLatch accepted = new CountDownLatch(1);
        Channel listener = new ServerBootstrap()
                .group(loop)
                .channelFactory(Sockets::server)
                .childHandler(new ChannelInboundHandlerAdapter() {
                    @Override
                    public void handlerAdded(ChannelHandlerContext context) {
                        accepted.countDown();
                    }
                })
                .bind(InetAddress.getLoopbackAddress(), 0)
                .sync()
                .channel();
        loop.submit(() -> keepBusy(loop, accepted)).sync();

        try (Socket client = new Socket()) {
            client.connect(listener.localAddress());
            assertTrue(accepted.await(30, TimeUnit.SECONDS));
        } finally {
            accepted.countDown();
            loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
        }
    }

    private static void keepBusy(EventLoopGroup loop, CountDownLatch until) {
        if (until.getCount() > 0) {
            loop.execute(() -> keepBusy(loop, until));
        }
    }
}

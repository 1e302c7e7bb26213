package dev.seaworthy.node.transport;

import dev.seaworthy.engine.formation.Formation;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.SocketChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends queries to the peer ports of other nodes, one per connection. Thread-safe.
 *
 * @param tls null for plaintext
 * @param lookups resolves host names
 */
// Failed writes and closes are reported by events of the channel.
@SuppressWarnings("FutureReturnValueIgnored")
record QueryClient(PeerTls tls, boolean plaintextAnywhere, EventLoopGroup loop, Executor lookups) {
    /** Queries all addresses of a host. The result is the first answer, or else the last failure. */
    <R> CompletableFuture<R> send(PeerQuery<R> query, HostPort address) {
        CompletableFuture<R> result = new CompletableFuture<>();
        try {
            lookups.execute(() -> resolveAndQuery(query, address, result));
        } catch (RejectedExecutionException e) {
            result.complete(query.failure("too many lookups of host names are pending"));
        }
        return result;
    }

    private <R> void resolveAndQuery(PeerQuery<R> query, HostPort address, CompletableFuture<R> result) {
        InetAddress[] all;
        try {
            all = InetAddress.getAllByName(address.host());
        } catch (UnknownHostException e) {
            result.complete(query.failure("its host name does not resolve"));
            return;
        }
        AtomicInteger pending = new AtomicInteger(all.length);
        for (InetAddress one : all) {
            connect(query, address, one).thenAccept(reply -> {
                if (!query.isFailure(reply) || pending.decrementAndGet() == 0) {
                    result.complete(reply);
                }
            });
        }
    }

    private <R> CompletableFuture<R> connect(PeerQuery<R> query, HostPort address, InetAddress resolved) {
        return connect(query, address, resolved, tls)
                .thenCompose(reply -> query.isFailure(reply) && tls != null && tls.isOptional()
                        ? connect(query, address, resolved, null)
                                .thenApply(second -> query.isFailure(second) ? reply : second)
                        : CompletableFuture.completedFuture(reply));
    }

    /** @param encryption null for plaintext */
    private <R> CompletableFuture<R> connect(
            PeerQuery<R> query, HostPort address, InetAddress resolved, PeerTls encryption) {
        CompletableFuture<R> reply = new CompletableFuture<>();
        if (tls == null && !plaintextAnywhere && !resolved.isLoopbackAddress()) {
            reply.complete(query.failure("plaintext does not leave the loopback interface unless that is asked for"));
        } else if (!loop.isShuttingDown()) {
            new Bootstrap()
                    .group(loop)
                    .channelFactory(Sockets::connecting)
                    .handler(Sockets.initializer(channel -> {
                        closeAfterRound(channel);
                        if (encryption != null) {
                            channel.pipeline().addLast(encryption.client(channel.alloc(), address));
                        }
                        channel.pipeline().addLast(new QueryConnection<>(query, encryption, reply));
                    }))
                    .connect(new InetSocketAddress(resolved, address.port()))
                    .addListener(done -> {
                        if (!done.isSuccess()) {
                            reply.complete(query.failure(Diagnosis.wordsOf(done.cause())));
                        }
                    });
        }
        return reply;
    }

    /** A connection lasts no longer than a round. */
    static void closeAfterRound(SocketChannel channel) {
        Runnable close = channel::close;
        channel.eventLoop().schedule(close, Formation.ROUND_TIMEOUT_NANOS, TimeUnit.NANOSECONDS);
    }
}

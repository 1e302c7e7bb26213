package dev.seaworthy.service.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.codec.http2.HttpConversionUtil;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.EventExecutor;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** Sends the response of an {@link Exchange} on a stream of HTTP/2. Used only by the connection's thread. */
final class Http2Transport implements Exchange.Transport {
    /** Large contents are written in slices, whose completion shows that the client is reading. */
    private static final int SLICE_BYTES = 64 << 10;

    private final Http2ConnectionHandler connection;
    private final ChannelHandlerContext context;
    private final Http2Stream stream;
    private long slicesWritten;
    private long slicesSent;
    /** Null if everything has been sent. */
    private ScheduledFuture<?> progressCheck;

    Http2Transport(Http2ConnectionHandler connection, ChannelHandlerContext context, Http2Stream stream) {
        this.connection = connection;
        this.context = context;
        this.stream = stream;
    }

    @Override
    public EventExecutor executor() {
        return context.executor();
    }

    @Override
    public ChannelFuture write(HttpObject part) {
        if (!isOpen()) {
            ReferenceCountUtil.release(part);
            return context.newFailedFuture(new ClosedChannelException());
        }
        ChannelFuture written = null;
        boolean interim = false;
        if (part instanceof HttpResponse response) {
            interim = response.status().equals(HttpResponseStatus.CONTINUE);
            written = connection
                    .encoder()
                    .writeHeaders(
                            context,
                            stream.id(),
                            HttpConversionUtil.toHttp2Headers(response, true),
                            0,
                            false,
                            context.newPromise());
        }
        if (part instanceof HttpContent content && !interim) {
            written = writeData(content.content(), part instanceof LastHttpContent);
        }
        context.channel().flush();
        return written;
    }

    private ChannelFuture writeData(ByteBuf data, boolean endStream) {
        ChannelFuture last;
        do {
            ByteBuf slice = data.readRetainedSlice(Math.min(SLICE_BYTES, data.readableBytes()));
            slicesWritten++;
            if (progressCheck == null) {
                scheduleProgressCheck();
            }
            last = connection
                    .encoder()
                    .writeData(context, stream.id(), slice, 0, endStream && !data.isReadable(), context.newPromise())
                    .addListener(done -> sliceSent());
        } while (data.isReadable());
        data.release();
        return last;
    }

    private void sliceSent() {
        if (++slicesSent == slicesWritten) {
            progressCheck.cancel(false);
            progressCheck = null;
        }
    }

    private void scheduleProgressCheck() {
        long before = slicesSent;
        Runnable check = () -> {
            if (slicesSent == before) {
                abort();
            } else {
                scheduleProgressCheck();
            }
        };
        progressCheck = executor().schedule(check, Exchange.UNREAD_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void abort() {
        reset(Http2Error.CANCEL);
    }

    @Override
    public void onCompleted() {
        // The stream stays open only if the request was refused before the client sent its body.
        executor().execute(() -> reset(Http2Error.NO_ERROR));
    }

    private void reset(Http2Error reason) {
        if (isOpen()) {
            var _ = connection.resetStream(context, stream.id(), reason.code(), context.newPromise());
            context.channel().flush();
        }
    }

    private boolean isOpen() {
        return stream.state() != Http2Stream.State.CLOSED && !stream.isResetSent();
    }
}

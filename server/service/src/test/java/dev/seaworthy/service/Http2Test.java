package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.service.grpc.GrpcServices;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2StreamChannelBootstrap;
import io.netty.handler.codec.http2.Http2StreamFrame;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** JSON, pages and gRPC on one connection of HTTP/2. */
@Timeout(60)
@Tag("e2e")
class Http2Test {
    private static final String END = "end of the stream";

    @TempDir
    Path home;

    private final EventLoopGroup threads = new NioEventLoopGroup(1);
    private Servers servers;
    private Channel connection;

    @BeforeEach
    void start() throws Exception {
        servers = new Servers(home, 1, Duration.ofSeconds(20));
        servers.awaitLeader();
        connection = new Bootstrap()
                .group(threads)
                .channel(NioSocketChannel.class)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel made) {
                        made.pipeline()
                                .addLast(
                                        Http2FrameCodecBuilder.forClient().build(),
                                        new Http2MultiplexHandler(new ChannelInboundHandlerAdapter()));
                    }
                })
                .connect(servers.address(1).host(), servers.address(1).port())
                .sync()
                .channel();
    }

    @AfterEach
    void stop() throws InterruptedException {
        threads.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
        servers.close();
    }

    /** A request whose response arrives as events: the status, the text of each DATA frame, and the end. */
    private final class Stream extends SimpleChannelInboundHandler<Http2StreamFrame> {
        private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
        private final Channel stream;

        Stream(String method, String path, String... namesAndValues) throws InterruptedException {
            stream = new Http2StreamChannelBootstrap(connection)
                    .handler(this)
                    .open()
                    .sync()
                    .getNow();
            Http2Headers headers = new DefaultHttp2Headers()
                    .method(method)
                    .scheme("http")
                    .authority("x")
                    .path(path);
            for (int i = 0; i < namesAndValues.length; i += 2) {
                headers.add(namesAndValues[i], namesAndValues[i + 1]);
            }
            stream.writeAndFlush(new DefaultHttp2HeadersFrame(headers, !method.equals("POST")))
                    .sync();
        }

        Stream send(String text, boolean last) throws InterruptedException {
            stream.writeAndFlush(
                            new DefaultHttp2DataFrame(Unpooled.copiedBuffer(text, StandardCharsets.US_ASCII), last))
                    .sync();
            return this;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, Http2StreamFrame frame) {
            if (frame instanceof Http2HeadersFrame head) {
                events.add(head.headers().get("grpc-status", head.headers().status()) + " ");
            } else if (frame instanceof Http2DataFrame data) {
                events.add(data.content().toString(StandardCharsets.US_ASCII));
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            events.add(END);
        }

        String rest() throws InterruptedException {
            StringBuilder all = new StringBuilder();
            for (String event = events.take(); !event.equals(END); event = events.take()) {
                all.append(event);
            }
            return all.toString();
        }
    }

    private String post(String path, String body, String... headers) throws InterruptedException {
        return new Stream("POST", path, headers).send(body, true).rest();
    }

    private static void assertMatches(String pattern, String actual) {
        assertTrue(actual.matches("(?s)" + pattern), () -> actual.substring(0, Math.min(500, actual.length())));
    }

    @Test
    void pagesCallsAndGrpcShareAConnectionWithAnOpenWatch() throws Exception {
        Stream watch = new Stream("POST", "/v3/watch").send("{\"create_request\":{\"key\":\"YQ==\"}}", true);
        assertEquals("200 ", watch.events.take());
        assertMatches(".*\"created\":true.*", watch.events.take());
        assertMatches("200 \\{\"etcdserver\".*", new Stream("GET", "/version").rest());
        assertEquals("200 ", new Stream("HEAD", "/health").rest());
        assertMatches("404 .*", new Stream("GET", "/nothing").rest());
        assertMatches("200 .*\"revision\":\"2\".*", post("/v3/kv/put", "{\"key\":\"YQ==\"}"));
        assertMatches(".*\"events\".*", watch.events.take());
        assertMatches(
                "200 .*" + GrpcServices.ETCD_VERSION + ".*0 ",
                post(
                        "/etcdserverpb.Maintenance/Status",
                        "\0".repeat(5),
                        "content-type",
                        "application/grpc",
                        "te",
                        "trailers"));
        watch.stream.close().sync();
        while (!servers.metrics(1).contains("etcd_debugging_mvcc_watch_stream_total 0")) {
            Servers.pause();
        }
    }

    @Test
    void headersAndLimitsApplyAsInHttp1() throws Exception {
        String get = "{\"key\":\"YQ==\"}";
        assertMatches("403 .*web pages.*", post("/v3/kv/range", get, "origin", "http://elsewhere"));
        assertMatches("100 200 .*", post("/v3/kv/range", get, "expect", "100-continue"));
        assertMatches("400 .*request is too large.*", post("/v3/kv/put", "x".repeat(5_000_000)));
        Stream announced = new Stream("POST", "/v3/kv/put", "expect", "100-continue", "content-length", "5000000");
        assertMatches("400 .*request is too large.*", announced.rest());
        post("/v3/auth/user/add", "{\"name\":\"root\",\"password\":\"pw\"}");
        post("/v3/auth/user/grant", "{\"user\":\"root\",\"role\":\"root\"}");
        post("/v3/auth/enable", "{}");
        assertMatches("400 .*user name is empty.*", post("/v3/kv/range", get));
        String token = post("/v3/auth/authenticate", "{\"name\":\"root\",\"password\":\"pw\"}")
                .replaceFirst(".*\"token\":\"([^\"]+)\".*", "$1");
        assertMatches("200 .*", post("/v3/kv/range", get, "authorization", token));
    }

    @Test
    void renewalsAreAnsweredWhileTheRequestIsOpen() throws Exception {
        post("/v3/lease/grant", "{\"ID\":5,\"TTL\":60}");
        Stream renewals = new Stream("POST", "/v3/lease/keepalive").send("{\"ID\":5}", false);
        assertEquals("200 ", renewals.events.take());
        assertMatches(".*\"TTL\":\"60\".*", renewals.events.take());
        assertMatches(".*\"TTL\":\"60\".*", renewals.send("{\"ID\":5}", true).rest());
    }

    @Test
    void largeResponsesArriveWholeAndAreFreedWhenTheClientLeaves() throws Exception {
        servers.kv(1)
                .put(PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("a"))
                        .setValue(ByteString.copyFrom(new byte[900_000]))
                        .build());
        String read = "{\"request_range\":{\"key\":\"YQ==\"}}";
        for (int reads : new int[] {1, 40}) {
            String txn = "{\"success\":[" + String.join(",", Collections.nCopies(reads, read)) + "]}";
            String response = post("/v3/kv/txn", txn);
            assertTrue(response.length() > reads * 1_200_000 && response.endsWith("\"count\":\"1\"}}]}"));
            Stream unread = new Stream("POST", "/v3/kv/txn").send(txn, true);
            assertEquals("200 ", unread.events.take());
            unread.stream.close().sync();
            while (servers.answerBytes(1) > 0) {
                Servers.pause();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"KV/Put", "Watch/Watch"})
    @DefaultCases(1)
    void incompleteGrpcRequestsOfAConnectionAreBoundedAndFreed(String method) throws Exception {
        // A message of 0x180001 bytes, without the last one.
        String incomplete = "\0\0\030\0\001" + "x".repeat(0x180000);
        long fitting = Runtime.getRuntime().maxMemory() / 16 / incomplete.length();
        assumeTrue(fitting < 1_000, "with this heap, the limit of calls comes first");
        for (int round = 0; round < 2; round++) {
            List<Stream> calls = new ArrayList<>();
            while (calls.size() < fitting + 4) {
                Stream call = new Stream(
                        "POST", "/etcdserverpb." + method, "content-type", "application/grpc", "te", "trailers");
                calls.add(call);
                call.stream
                        .writeAndFlush(
                                new DefaultHttp2DataFrame(Unpooled.copiedBuffer(incomplete, StandardCharsets.US_ASCII)))
                        .await();
            }
            assertMatches("(200 )?8 ", calls.get(calls.size() - 1).rest());
            assertTrue(calls.get((int) fitting / 2).stream.isActive());
            servers.kv(1)
                    .put(PutRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("a"))
                            .setValue(ByteString.copyFrom(new byte[900_000]))
                            .build());
            calls.forEach(call -> call.stream.close().syncUninterruptibly());
        }
    }

    @Test
    @Timeout(180)
    void grpcRequestThatStopsArrivingIsRejected() throws Exception {
        Stream call = new Stream("POST", "/etcdserverpb.KV/Put", "content-type", "application/grpc", "te", "trailers");

        assertMatches("(200 )?14 ", call.rest());
    }
}

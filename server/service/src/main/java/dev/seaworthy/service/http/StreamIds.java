package dev.seaworthy.service.http;

import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.WatchGrpc;
import io.grpc.Metadata;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;
import java.util.List;
import java.util.stream.Stream;

/** Passes the HTTP/2 stream of a call to its service in a header, because gRPC does not reveal it. Stateless. */
final class StreamIds {
    /** The methods that may have an {@link IncrementalResponse} or a {@link CallReset}. */
    private static final List<AsciiString> PATHS = Stream.of(
                    KVGrpc.getRangeMethod(), KVGrpc.getTxnMethod(), WatchGrpc.getWatchMethod())
            .map(method -> AsciiString.of("/" + method.getFullMethodName()))
            .toList();

    /** Of several values gRPC returns the last, so clients cannot set it. */
    private static final Metadata.Key<String> KEY =
            Metadata.Key.of("seaworthy-stream-id", Metadata.ASCII_STRING_MARSHALLER);

    private static final AsciiString HEADER = AsciiString.of(KEY.name());

    private StreamIds() {}

    /** Records the stream of a request in its headers, before gRPC reads them. */
    static void add(Http2Headers request, int streamId) {
        CharSequence path = request.path();
        for (AsciiString known : PATHS) {
            if (known.contentEquals(path)) {
                request.add(HEADER, AsciiString.of(Integer.toString(streamId)));
            }
        }
    }

    static int of(Metadata request) {
        return Integer.parseInt(request.get(KEY));
    }
}

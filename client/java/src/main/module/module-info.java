/** The clients. Also requires the explicit modules that gRPC's automatic ones use. */
open module dev.seaworthy.client {
    requires transitive dev.seaworthy.etcd;
    requires transitive dev.seaworthy.retry;
    requires transitive com.google.protobuf;
    requires transitive io.grpc;
    requires com.google.common;
    requires com.google.common.util.concurrent.internal;
    requires io.grpc.netty;
    requires io.grpc.stub;
    requires io.netty.codec.http2;
    requires io.netty.handler;
    requires io.netty.handler.proxy;
    requires jdk.unsupported;

    exports dev.seaworthy.client;
    exports dev.seaworthy.client.concurrent;
    exports dev.seaworthy.client.store;
}

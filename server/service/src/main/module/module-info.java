/** The servers. */
open module dev.seaworthy.service {
    requires transitive dev.seaworthy.client;
    requires transitive dev.seaworthy.node;
    requires transitive dev.seaworthy.server;
    requires transitive io.prometheus.metrics.model;
    requires com.fasterxml.jackson.core;
    requires io.grpc.inprocess;
    requires io.grpc.netty;
    requires io.grpc.services;
    requires io.grpc.stub;
    requires io.netty.buffer;
    requires io.netty.codec;
    requires io.netty.codec.http;
    requires io.netty.codec.http2;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.transport;
    requires io.netty.transport.classes.epoll;
    requires io.netty.transport.unix.common;
    requires io.prometheus.metrics.core;
    requires io.prometheus.metrics.instrumentation.jvm;
    requires io.prometheus.writer.text;
    requires java.management;
    requires java.naming;
    requires org.slf4j;
    requires spring.security.crypto;

    exports dev.seaworthy.service;
    exports dev.seaworthy.service.application;
    exports dev.seaworthy.service.backup;
    exports dev.seaworthy.service.bolt;
    exports dev.seaworthy.service.call;
    exports dev.seaworthy.service.group;
    exports dev.seaworthy.service.grpc;
    exports dev.seaworthy.service.http;
    exports dev.seaworthy.service.move;
    exports dev.seaworthy.service.net;
    exports dev.seaworthy.service.ops;
    exports dev.seaworthy.service.protocol;
    exports dev.seaworthy.service.range;
    exports dev.seaworthy.service.remote;
    exports dev.seaworthy.service.repair;
    exports dev.seaworthy.service.watch;
}

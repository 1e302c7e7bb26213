/** A replica in production. */
open module dev.seaworthy.node {
    requires transitive dev.seaworthy.engine;
    requires transitive dev.seaworthy.storage;
    requires io.netty.buffer;
    requires io.netty.codec;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.transport;
    requires io.netty.transport.classes.epoll;
    requires io.netty.transport.epoll.linux.aarch_64;
    requires io.netty.transport.epoll.linux.x86_64;
    requires io.netty.transport.unix.common;
    requires java.naming;
    requires jdk.unsupported;
    requires org.slf4j;

    exports dev.seaworthy.node;
    exports dev.seaworthy.node.formation;
    exports dev.seaworthy.node.runtime;
    exports dev.seaworthy.node.transport;
}

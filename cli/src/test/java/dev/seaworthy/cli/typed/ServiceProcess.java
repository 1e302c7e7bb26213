package dev.seaworthy.cli.typed;

import dev.seaworthy.node.NodeHalt;
import dev.seaworthy.service.GroupServer;
import dev.seaworthy.service.GroupServerBuilder;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.service.RaftServerBuilder;
import dev.seaworthy.typed.Service;
import java.lang.reflect.Field;
import java.nio.file.Path;

/**
 * A member or a host with a typed service, which runs until its input ends. It uses only the API of 0.5.0. The
 * arguments are the {@link Kind}, a class with the field {@code SERVICE}, the directory, the node id, the addresses of
 * all peers, the client address, and whether it joins a running cluster.
 */
public final class ServiceProcess {
    /** Where the service runs, and keeps its tables. */
    public enum Kind {
        MEMBER_IN_MEMORY,
        MEMBER_ON_DISK,
        HOST_IN_MEMORY,
        HOST_ON_DISK;

        public boolean isHost() {
            return this == HOST_IN_MEMORY || this == HOST_ON_DISK;
        }
    }

    /** The first members, which form the cluster. Later ones join it. */
    static final int FOUNDERS = 3;

    private ServiceProcess() {}

    public static void main(String[] args) throws Exception {
        Kind kind = Kind.valueOf(args[0]);
        Field field = Class.forName(args[1]).getDeclaredField("SERVICE");
        field.setAccessible(true);
        Service<?> service = (Service<?>) field.get(null);
        AutoCloseable server = kind.isHost() ? host(kind, service, args) : member(kind, service, args);
        System.in.readAllBytes();
        server.close();
    }

    private static RaftServer member(Kind kind, Service<?> service, String[] args) throws Exception {
        long id = Long.parseLong(args[3]);
        RaftServerBuilder builder = RaftServer.builder()
                .directory(Path.of(args[2]))
                .nodeId(id)
                .members(args[4])
                .clientAddress(args[5])
                .haltListener(ServiceProcess::exit);
        if (Boolean.parseBoolean(args[6])) {
            builder.join();
        }
        return (kind == Kind.MEMBER_ON_DISK
                        ? builder.durableStateMachine(service.onDisk())
                        : builder.stateMachine(service.inMemory()))
                .start();
    }

    private static GroupServer host(Kind kind, Service<?> service, String[] args) throws Exception {
        GroupServerBuilder builder = GroupServer.builder()
                .directory(Path.of(args[2]))
                .nodeId(Long.parseLong(args[3]))
                .hosts(args[4])
                .clientAddress(args[5]);
        if (Boolean.parseBoolean(args[6])) {
            builder.join();
        }
        return (kind == Kind.HOST_ON_DISK
                        ? builder.durableStateMachines(group -> service.onDisk())
                        : builder.stateMachines(group -> service.inMemory()))
                .start();
    }

    private static void exit(NodeHalt halt) {
        System.err.println("halted: " + halt);
        Runtime.getRuntime().halt(1);
    }
}

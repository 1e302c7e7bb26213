package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.node.NodeHalt;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class WrappedServiceTest {
    interface Empty {
        void nothing();
    }

    @Test
    void serviceBehindAWrapperHaltsWithTheRemedy(@TempDir Path home) throws Exception {
        InMemoryStateMachine service = Service.of(Empty.class, _ -> () -> {}).inMemory();
        InMemoryStateMachine wrapper = (InMemoryStateMachine) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {InMemoryStateMachine.class}, (_, method, arguments) -> {
                    try {
                        return method.invoke(service, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        CompletableFuture<NodeHalt> halt = new CompletableFuture<>();
        try (EmbeddedCluster cluster = EmbeddedCluster.start(
                home, 1, (_, it) -> it.stateMachine(wrapper).haltListener(halt::complete))) {
            var _ = ServiceClient.of(Empty.class, cluster.server(1)).runAsync(Empty::nothing);

            assertTrue(halt.get().evidence().contains("cannot run behind a wrapper"), halt.get()::evidence);
        }
    }
}

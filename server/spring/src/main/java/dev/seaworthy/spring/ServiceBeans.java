package dev.seaworthy.spring;

import dev.seaworthy.service.GroupServer;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.typed.CallTracer;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import java.util.List;
import java.util.function.Supplier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.ResolvableType;

/**
 * Defines a {@code ServiceClient<S>} and an {@code S} for the bean of type {@code Service<S>}. A {@code @Bean} method
 * could not have these types. They are defined before the post-processors of tests look for beans to replace.
 */
final class ServiceBeans implements BeanDefinitionRegistryPostProcessor {
    private static final String CLIENT = "seaworthyClient";
    private static final String REMEDY = "Declare one @Bean method that returns Service<YourInterface>.";

    @Override
    public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
        ConfigurableListableBeanFactory beans = (ConfigurableListableBeanFactory) registry;
        String[] names = beans.getBeanNamesForType(Service.class, true, false);
        if (names.length != 1) {
            throw new SetupException(
                    "The Seaworthy starter needs exactly one Service bean, but found " + List.of(names), REMEDY);
        }
        Class<?> type = beans.containsBeanDefinition(names[0])
                ? beans.getMergedBeanDefinition(names[0]).getResolvableType().resolveGeneric(0)
                : null;
        if (type == null || !type.isInterface()) {
            throw new SetupException("The type of the bean " + names[0] + " does not name its interface", REMEDY);
        }
        registry.registerBeanDefinition(
                CLIENT,
                define(
                        ResolvableType.forClassWithGenerics(ServiceClient.class, type),
                        SeaworthyAutoConfiguration.SERVER,
                        () -> clientOf(type, beans).withTracer(beans.getBean(CallTracer.class))));
        registry.registerBeanDefinition(
                "seaworthyBlockingClient",
                define(
                        ResolvableType.forClass(type),
                        CLIENT,
                        () -> beans.getBean(CLIENT, ServiceClient.class).blocking()));
    }

    private static ServiceClient<?> clientOf(Class<?> type, ConfigurableListableBeanFactory beans) {
        Object server = beans.getBean(SeaworthyAutoConfiguration.SERVER);
        return server instanceof GroupServer host
                ? ServiceClient.of(
                        type,
                        host.client()
                                .shards(beans.getBean(SeaworthyProperties.class).groups()))
                : ServiceClient.of(type, (RaftServer) server);
    }

    private static RootBeanDefinition define(ResolvableType type, String dependency, Supplier<?> instance) {
        RootBeanDefinition definition = new RootBeanDefinition();
        definition.setTargetType(type);
        definition.setDependsOn(dependency);
        definition.setInstanceSupplier(instance);
        return definition;
    }
}

package dev.seaworthy.depth;

import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/** By default, a jqwik property gets a fifth of its tries, unless it has only a few. jqwik finds this as a service. */
public final class FewerTries implements AroundPropertyHook {
    private static final int JQWIK_DEFAULT = 1_000;
    private static final int FEW = 20;

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property)
            throws Throwable {
        int tries = context.attributes().tries().orElse(JQWIK_DEFAULT);
        if (!Depth.IS_FULL
                && tries > FEW
                && context.findAnnotation(AllTries.class).isEmpty()) {
            context.attributes().setTries(tries / 5);
        }
        return property.execute();
    }
}

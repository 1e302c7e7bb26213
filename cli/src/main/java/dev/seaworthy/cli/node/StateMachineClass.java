package dev.seaworthy.cli.node;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.service.application.UserMachine;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;

/** Creates the state machine that {@code --state-machine} names. */
public final class StateMachineClass {
    private StateMachineClass() {}

    /**
     * @param name null if the option is not set
     * @throws BadInputException if there is no such class, or it cannot be used
     */
    public static UserMachine instantiate(String name) {
        if (name == null) {
            return new UserMachine.None();
        }
        String option = "--state-machine " + name + ": ";
        try {
            String[] parts = name.split("::", 2);
            Class<?> type = Class.forName(parts[0], false, StateMachineClass.class.getClassLoader());
            if (parts.length == 2) {
                return fromMethod(type, parts[1], option);
            }
            if (DurableStateMachine.Factory.class.isAssignableFrom(type)) {
                return new UserMachine.Durable(
                        (DurableStateMachine.Factory) type.getConstructor().newInstance());
            }
            return new UserMachine.InMemory(
                    type.asSubclass(StateMachine.class).getConstructor().newInstance());
        } catch (ClassNotFoundException e) {
            throw new BadInputException(option + "no such class; name its jar in SEAWORTHY_CLASSPATH", e);
        } catch (ClassCastException e) {
            throw new BadInputException(
                    option + "the class must implement " + StateMachine.class.getName() + " or "
                            + DurableStateMachine.Factory.class.getCanonicalName()
                            + ", or have a method that returns one, named as CLASS::METHOD",
                    e);
        } catch (InvocationTargetException | ExceptionInInitializerError e) {
            throw new BadInputException(option + "creating it failed with " + e.getCause(), e);
        } catch (ReflectiveOperationException e) {
            throw new BadInputException(
                    option + "the class must be public, with a public constructor without parameters", e);
        } catch (LinkageError e) {
            throw new BadInputException(option + "cannot be loaded with this JDK and SEAWORTHY_CLASSPATH: " + e, e);
        }
    }

    private static UserMachine fromMethod(Class<?> type, String name, String option)
            throws ReflectiveOperationException {
        for (Method method : type.getDeclaredMethods()) {
            if (method.getName().equals(name)
                    && method.getParameterCount() == 0
                    && Modifier.isStatic(method.getModifiers())
                    && method.trySetAccessible()) {
                Object result = method.invoke(null);
                if (result instanceof DurableStateMachine.Factory factory) {
                    return new UserMachine.Durable(factory);
                } else if (result instanceof StateMachine machine) {
                    return new UserMachine.InMemory(machine);
                }
            }
        }
        throw new BadInputException(option
                + "the method must be static, take no parameters, and return a StateMachine or a"
                + " DurableStateMachine.Factory, such as a service's inMemory() or onDisk()");
    }
}

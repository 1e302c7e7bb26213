package dev.seaworthy.cli.node;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.service.application.UserMachine;
import java.lang.reflect.InvocationTargetException;

/** Creates the state machine that {@code --state-machine} names. */
public final class StateMachineClass {
    private StateMachineClass() {}

    /**
     * @param name null if the option is not set
     * @throws BadInputException if there is no such class, or it cannot be used
     */
    public static UserMachine instantiate(String name) {
        if (name == null) {
            return UserMachine.NONE;
        }
        String option = "--state-machine " + name + ": ";
        try {
            Class<?> type = Class.forName(name, false, StateMachineClass.class.getClassLoader());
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
                            + DurableStateMachine.Factory.class.getCanonicalName(),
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
}

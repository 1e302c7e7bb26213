package dev.seaworthy.cli.node;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.engine.host.StateMachine;
import java.lang.reflect.InvocationTargetException;

/** Creates the state machine that {@code --state-machine} names. */
final class StateMachineClass {
    private StateMachineClass() {}

    /** @throws BadInputException if there is no such class, or it cannot be used */
    static StateMachine instantiate(String name) {
        String option = "--state-machine " + name + ": ";
        try {
            return Class.forName(name, false, StateMachineClass.class.getClassLoader())
                    .asSubclass(StateMachine.class)
                    .getConstructor()
                    .newInstance();
        } catch (ClassNotFoundException e) {
            throw new BadInputException(option + "no such class; name its jar in SEAWORTHY_CLASSPATH", e);
        } catch (ClassCastException e) {
            throw new BadInputException(option + "the class must implement " + StateMachine.class.getName(), e);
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

package dev.seaworthy.checker.model;

import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.OperationKind;
import java.util.Optional;

/**
 * A lock. {@code acquire} succeeds only if the lock is free, {@code release} only if it is held, by whichever process.
 * The answer false means that the call did not succeed, as that of a {@code tryLock}; other answers and all inputs are
 * ignored. Each key is a separate lock. The state says whether it is held.
 */
final class Mutex implements KeyedModel<Boolean> {
    @Override
    public String name() {
        return "mutex";
    }

    @Override
    public Boolean initial() {
        return false;
    }

    @Override
    public Boolean step(Boolean held, Operation operation) {
        boolean acquires = operation.function().equals("acquire");
        boolean succeeds = acquires != held;
        if (operation.isInfo()) {
            return succeeds ? acquires : held;
        }
        if (isRefused(operation)) {
            return succeeds ? null : held;
        }
        return succeeds ? acquires : null;
    }

    @Override
    public Object kindOf(Operation operation) {
        return OperationKind.byAnyone(operation);
    }

    @Override
    public boolean isReadOnly(Operation operation) {
        return isRefused(operation);
    }

    private static boolean isRefused(Operation operation) {
        return operation.isOk() && Boolean.FALSE.equals(operation.output());
    }

    @Override
    public Optional<String> objectionTo(Operation operation) {
        String function = operation.function();
        return function.equals("acquire") || function.equals("release")
                ? Optional.empty()
                : Optional.of("a mutex knows :acquire and :release, not :" + function);
    }

    @Override
    public String describeState(Boolean held) {
        return held ? "the mutex is held" : "the mutex is free";
    }
}

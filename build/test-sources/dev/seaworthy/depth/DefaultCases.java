package dev.seaworthy.depth;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Arrays;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The cases of a parameterized or repeated test that run by default. The others run only at full depth. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(DefaultCases.Condition.class)
public @interface DefaultCases {
    /** Their numbers, from 1. */
    int[] value();

    /** Skips the other cases. */
    final class Condition implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            String id = context.getUniqueId();
            int[] cases = context.getRequiredTestMethod()
                    .getAnnotation(DefaultCases.class)
                    .value();
            boolean isCase = id.contains("[test-template-invocation:");
            return Depth.IS_FULL || !isCase || Arrays.stream(cases).anyMatch(it -> id.endsWith(":#" + it + "]"))
                    ? ConditionEvaluationResult.enabled(null)
                    : ConditionEvaluationResult.disabled("runs with -Dfull");
        }
    }
}

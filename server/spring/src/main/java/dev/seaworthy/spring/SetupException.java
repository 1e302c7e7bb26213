package dev.seaworthy.spring;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** The member cannot start with these properties or beans. Boot prints the problem and its remedy, without a stack. */
final class SetupException extends RuntimeException {
    private final String problem;
    private final String remedy;

    SetupException(String problem, String remedy) {
        this(problem, remedy, null);
    }

    SetupException(String problem, String remedy, Throwable cause) {
        super(problem + ". " + remedy, cause);
        this.problem = problem;
        this.remedy = remedy;
    }

    /** Named in {@code spring.factories}. */
    static final class Analyzer extends AbstractFailureAnalyzer<SetupException> {
        @Override
        protected FailureAnalysis analyze(Throwable failure, SetupException cause) {
            return new FailureAnalysis(cause.problem + ".", cause.remedy, cause);
        }
    }
}

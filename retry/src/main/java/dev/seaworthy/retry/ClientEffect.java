package dev.seaworthy.retry;

/** What a {@link ClientCore} wants to be done. */
public sealed interface ClientEffect {
    /**
     * Sends a call to a member. It may get lost, but must not arrive twice: a second copy could make it untrue that the
     * attempt was not executed.
     *
     * @param request the number of the request
     * @param attempt the number of the attempt at that request, from 1
     * @param member the member's position, from 0
     */
    record Send(long request, int attempt, int member, MemberCall call) implements ClientEffect {}

    /** Reports the outcome of the request with this number. There is exactly one for each command and query. */
    record Complete(long request, RequestOutcome outcome) implements ClientEffect {}
}

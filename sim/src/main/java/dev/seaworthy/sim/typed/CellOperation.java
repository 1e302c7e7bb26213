package dev.seaworthy.sim.typed;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.seaworthy.sim.client.ClientOperation;
import dev.seaworthy.sim.client.ClientRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * One call of {@link Cells}. Puts and gets form the history of a register. The other calls may fail for reasons that no
 * client knows, so the {@link CellSpecification} judges them alone.
 *
 * @param action null unless the function is {@link #ACT}
 */
record CellOperation(
        int client,
        long number,
        ClientRequest.Kind request,
        String function,
        String key,
        Cells.Action action,
        int amount,
        int version)
        implements ClientOperation {
    static final String PUT = "put";
    static final String ACT = "act";
    static final String GET = "get";
    static final String RETRY = "$retryTimer";

    /** A reply, as a client in any language would read it. */
    record Answer(long position, String status, JsonNode content) {
        private static final ObjectMapper JSON = new ObjectMapper();

        static Answer decode(byte[] reply) {
            try {
                JsonNode parts = JSON.readTree(reply);
                if (parts.size() != 3 || !parts.get(0).isIntegralNumber()) {
                    throw new IOException("it is no reply");
                }
                return new Answer(parts.get(0).asLong(), parts.get(1).asText(), parts.get(2));
            } catch (IOException e) {
                throw new IllegalArgumentException(e.getMessage(), e);
            }
        }

        static Cells.Cell cellOf(JsonNode node) {
            return new Cells.Cell(
                    node.path("count").asLong(),
                    node.path("writer").asText(),
                    node.path("token").asText());
        }

        @Override
        public String toString() {
            return status + " " + content + " at position " + position;
        }
    }

    @Override
    public byte[] encode() {
        String arguments = switch (function) {
            case PUT -> "'" + key + "','" + name() + "'";
            case ACT -> "'" + key + "','" + action + "'," + amount;
            case RETRY -> "'" + CellRules.timerId(key, true) + "'";
            default -> "'" + key + "'";
        };
        return ("['" + function + "',[" + arguments + "]]").replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public boolean isRecorded() {
        return request != ClientRequest.Kind.LOCAL_READ;
    }

    @Override
    public boolean isAboutAll() {
        return function.equals(ACT) || function.equals(RETRY);
    }

    @Override
    public Object input() {
        return function.equals(PUT) ? name() : action == null ? null : action + " " + amount;
    }

    @Override
    public Object output(Object answer) {
        return function.equals(GET) ? Answer.cellOf(((Answer) answer).content()).writer() : null;
    }

    @Override
    public String describe() {
        return (isRecorded() ? "" : "local ") + inHistory();
    }

    @Override
    public String toString() {
        return name() + " " + describe();
    }
}

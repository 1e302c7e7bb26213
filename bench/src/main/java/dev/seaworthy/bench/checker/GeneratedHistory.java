package dev.seaworthy.bench.checker;

import dev.seaworthy.checker.History;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * A generated history, in which each operation takes effect at one moment between its invocation and its completion.
 *
 * @param operations the number of operations
 * @param clients the number of concurrent clients
 * @param unknownPercent the percentage of mutations that never complete; half of them take effect
 * @param seed the seed for all other choices
 */
record GeneratedHistory(int operations, int clients, int unknownPercent, long seed) {
    private static final int PERCENT = 100;
    private static final int NONE = -1;

    History history(SequentialObject object) {
        return new Run(object).history();
    }

    /** The state of the clients during generation. */
    private final class Run {
        private final SplittableRandom random = new SplittableRandom(seed);
        private final History.Builder builder = History.builder();
        private final int[] operation = new int[clients];
        private final long[] process = new long[clients];
        private final boolean[] effective = new boolean[clients];
        private final boolean[] silent = new boolean[clients];
        private final Object[] answer = new Object[clients];
        private final SequentialObject object;
        private long processes;

        Run(SequentialObject object) {
            this.object = object;
        }

        History history() {
            Arrays.fill(operation, NONE);
            for (int client = 0; client < clients; client++) {
                process[client] = processes++;
            }
            int busy = 0;
            while (builder.size() < operations || busy > 0) {
                int client = random.nextInt(clients);
                if (operation[client] == NONE) {
                    if (builder.size() < operations) {
                        invoke(client);
                        busy++;
                    }
                } else if (!effective[client]) {
                    takeEffect(client);
                } else {
                    complete(client);
                    busy--;
                }
            }
            return builder.build();
        }

        private void invoke(int client) {
            SequentialObject.Call call = object.choose(builder.size(), random);
            effective[client] = false;
            silent[client] = call.input() != null && random.nextInt(PERCENT) < unknownPercent;
            operation[client] = builder.invoke(process[client], call.function(), call.input());
        }

        private void takeEffect(int client) {
            effective[client] = true;
            if (!silent[client] || !random.nextBoolean()) {
                answer[client] = object.execute(builder.operation(operation[client]));
            }
        }

        private void complete(int client) {
            if (silent[client]) {
                process[client] = processes++;
            } else if (SequentialObject.FAILS.equals(answer[client])) {
                builder.fail(operation[client]);
            } else {
                builder.ok(operation[client], answer[client]);
            }
            operation[client] = NONE;
        }
    }
}

package dev.seaworthy.cli.torture;

import dev.seaworthy.sim.bank.Bank;
import dev.seaworthy.sim.bank.BankRules;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;
import dev.seaworthy.typed.Version;

/** The bank of the simulator, which also serves the commands of a {@link TextMapMachine}. */
@Version(2)
public interface TortureBank extends Bank.Next {
    Table<String, String> WORDS = Table.of("words", String.class, String.class);
    Service<TortureBank> SERVICE = Service.of(TortureBank.class, Rules::new);

    String write(String command);

    @Query
    String read(String key);

    final class Rules extends BankRules.NextRules implements TortureBank {
        Rules(Transaction tx) {
            super(tx);
        }

        @Override
        public String write(String command) {
            String[] words = command.split(" ", -1);
            String digest = words[1].substring(0, words[1].indexOf('/')) + "/digest";
            tx.put(WORDS, digest, Integer.toString((read(digest) + command).hashCode()));
            String previous = read(words[1]);
            if (words[0].equals("delete")) {
                tx.remove(WORDS, words[1]);
            } else if (words[0].equals("put") || words[3].equals(previous)) {
                tx.put(WORDS, words[1], words[2]);
            }
            return previous;
        }

        @Override
        public String read(String key) {
            return tx.get(WORDS, key).orElse("");
        }
    }
}

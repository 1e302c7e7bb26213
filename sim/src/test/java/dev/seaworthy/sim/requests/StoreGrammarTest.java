package dev.seaworthy.sim.requests;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.kv.AuthCommand;
import dev.seaworthy.kv.Compact;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvQuery;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.Permission;
import dev.seaworthy.kv.User;
import dev.seaworthy.kv.UserCommand;
import dev.seaworthy.kv.UserQuery;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.store.KvStateMachine;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.reference.KvReference;
import dev.seaworthy.sim.scenario.RequestFeature;
import java.util.List;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

/** The store against its specification, with the simulator's requests but without a cluster. */
class StoreGrammarTest {
    private static final String USER = "u";
    private static final String ROLE = "r";
    private static final int LEASES = 3;

    @Tag("slow")
    @Property(tries = 300)
    void storeAnswersRootAndAnOrdinaryUserAsItsSpecificationDoes(
            @ForAll long seed, @ForAll Set<RequestFeature> features, @ForAll @IntRange(min = 1, max = 150) int steps) {
        Stores stores = new Stores(new DrawSequence(new KeyedRandom(seed), RandomStream.CALL, 0, 0), features);
        for (int step = 0; step < steps; step++) {
            stores.step();
        }
    }

    private static final class Stores implements RequestGenerator.Context {
        private final KvStateMachine machine = new KvStateMachine();
        private final KvReference reference = new KvReference();
        private final DrawSequence draws;
        private final KeyGenerator keys;
        private final RequestGenerator requests;
        private long index;

        Stores(DrawSequence draws, Set<RequestFeature> features) {
            this.draws = draws;
            keys = new KeyGenerator(draws, features, 4);
            requests = new RequestGenerator(draws, keys, this);
            machine.apply(++index, 0, KvCodec.encodeEnableLargeTransactions());
            List.of(
                            new LeaseCommand.Enable(),
                            new AuthCommand.AddUser(User.ROOT, ""),
                            new AuthCommand.GrantRole(User.ROOT, User.ROOT),
                            new AuthCommand.AddUser(USER, ""),
                            new AuthCommand.AddRole(ROLE),
                            new AuthCommand.GrantRole(USER, ROLE),
                            new AuthCommand.Enable(new byte[32]))
                    .forEach(this::apply);
        }

        void step() {
            Identity user = identity(draws.percent(50) ? User.ROOT : USER);
            Permission permission = new Permission(keys.range(), draws.oneOf(List.of(Permission.Access.values())));
            apply(
                    switch (draws.below(20)) {
                        case 0, 1 ->
                            new UserCommand(identity(User.ROOT), new AuthCommand.GrantPermission(ROLE, permission));
                        case 2 -> new UserCommand(user, new LeaseCommand.Grant(anyLease(), 1));
                        case 3 -> new UserCommand(user, new LeaseCommand.Revoke(anyLease()));
                        case 4 -> new UserCommand(user, new Compact(requests.revision()));
                        case 5 -> new UserCommand(user, requests.largeTransaction());
                        case 6, 7, 8, 9, 10, 11 -> new UserCommand(user, requests.transaction());
                        default -> new UserCommand(user, (KvCommand) requests.change());
                    });
            KvQuery query = new UserQuery(user, requests.query());
            assertEquals(
                    reference.query(query),
                    KvCodec.decodeReply(machine.query(KvCodec.encodeQuery(query))),
                    query::toString);
        }

        private Identity identity(String user) {
            return new Identity(user, machine.view().auth().user(user).since());
        }

        private void apply(KvCommand command) {
            byte[] reply = machine.apply(++index, 0, KvCodec.encode(command));
            assertEquals(reference.apply(command, 0), KvCodec.decodeReply(reply), command::toString);
        }

        @Override
        public long revision() {
            return reference.revision();
        }

        @Override
        public boolean hasLeases() {
            return true;
        }

        @Override
        public long anyLease() {
            return 1L + draws.below(LEASES);
        }

        @Override
        public byte[] uniqueValue() {
            return ("c" + index).getBytes(US_ASCII);
        }
    }
}

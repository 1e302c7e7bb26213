package dev.seaworthy.sim.server.client;

import dev.seaworthy.kv.User;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.server.Environment;
import java.util.ArrayList;
import java.util.List;

/** The client libraries of one client or watcher, one for each identity under which it calls. */
final class Libraries {
    private final Environment world;
    private final int endpoint;
    private final boolean etcdStyle;

    /** The name of the client's own user. */
    final String user;

    private final List<ClientLibrary> all = new ArrayList<>();

    /** For the state machine beside the store, which etcd's clients do not know. */
    final CoreClient application;

    /** @param user the name of the client's own user */
    Libraries(Environment world, int endpoint, String user) {
        this.world = world;
        this.endpoint = endpoint;
        this.user = user;
        etcdStyle = world.draws().chance(world.spec().etcdClientPpm(), RandomStream.CALL, -1, endpoint, 0);
        add(User.ROOT, Credentials.NONE);
        add(user, Credentials.NONE);
        add(null, new Credentials.Certificate(User.ROOT));
        add(null, new Credentials.Certificate(user));
        add(null, Credentials.NONE);
        add(null, new Credentials.Token("forged"));
        application = coreClient(User.ROOT, Credentials.NONE);
    }

    private void add(String login, Credentials credentials) {
        all.add(
                etcdStyle
                        ? new EtcdClient(world, new Channel(world, endpoint, all.size(), login, credentials), first())
                        : coreClient(login, credentials));
    }

    private CoreClient coreClient(String login, Credentials credentials) {
        return new CoreClient(world, new Channel(world, endpoint, all.size(), null, credentials), login, first());
    }

    private int first() {
        return endpoint % world.scenario().nodes();
    }

    /** Logs in as root. */
    ClientLibrary root() {
        return all.get(0);
    }

    /** Logs in as the client's own user. */
    ClientLibrary user() {
        return all.get(1);
    }

    /** Has the certificate of root, and so works whatever has happened to passwords. */
    ClientLibrary certifiedRoot() {
        return all.get(2);
    }

    /** Has the certificate of the client's own user. */
    ClientLibrary certifiedUser() {
        return all.get(3);
    }

    /** Root in so many per cent of the cases; otherwise mostly the own user, and rarely invalid credentials. */
    ClientLibrary draw(Operation operation, int rootPercent) {
        if (!world.scenario().workload().hasUsers() || operation.draws.percent(rootPercent)) {
            return root();
        }
        return operation.draws.percent(65) ? user() : all.get(2 + operation.draws.below(all.size() - 2));
    }
}

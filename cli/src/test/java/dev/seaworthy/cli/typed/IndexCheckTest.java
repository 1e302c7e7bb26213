package dev.seaworthy.cli.typed;

import static dev.seaworthy.cli.typed.Deployment.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.typed.Index;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Table;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("e2e")
@Timeout(300)
class IndexCheckTest {
    private static final Table<Long, String> USERS = Table.of("users", Long.class, String.class);

    interface Users {
        long register(long from, int count, String name);
    }

    private static Service<Users> serviceWith(Function<String, String> key) {
        Index<String, Long, String> byName = USERS.index("byName", String.class, key);
        return Service.of(
                Users.class,
                tx -> (from, count, name) -> {
                    LongStream.range(from, from + count).forEach(id -> tx.put(USERS, id, name));
                    return tx.find(byName, key.apply(name)).keys().count();
                },
                USERS,
                byName);
    }

    @ParameterizedTest
    @EnumSource(names = {"MEMBERS_IN_MEMORY", "HOSTS_ON_DISK"})
    void leaderFindsOneChangedKeyInALargeTableWithoutAnyCall(Deployment.Kind kind, @TempDir Path home)
            throws Exception {
        try (Deployment node = new Deployment(kind, home, 1, serviceWith(it -> it))) {
            Users users = node.client(Users.class).blocking();
            users.register(0, 25_000, "bob");
            users.register(25_000, 1, "Ann");

            node.service = serviceWith(it -> it.toLowerCase(Locale.ROOT));
            node.restartAll();
            await(() -> node.failures("$checkIndexes", "client", "exception") > 0);
            Deployment.assertRefused("register", "users.byName lacks the row 25000", () -> users.register(0, 0, "Ann"));

            node.service = serviceWith(it -> it);
            node.restartAll();
            assertEquals(1, users.register(0, 0, "Ann"));
        }
    }
}

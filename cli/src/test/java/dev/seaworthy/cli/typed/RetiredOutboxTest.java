package dev.seaworthy.cli.typed;

import static dev.seaworthy.cli.typed.Deployment.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.typed.Outbox;
import dev.seaworthy.typed.Relay;
import dev.seaworthy.typed.Retired;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
@Timeout(120)
class RetiredOutboxTest {
    private static final Outbox<String> MAILS = Outbox.of("mails", String.class);

    interface Shop {
        int order();
    }

    @Version(2)
    @Retired(name = "outbox mails", since = 2)
    interface Next extends Shop {}

    @Test
    void newCodeDeliversWhatWasSentBeforeTheOutboxWasRetired(@TempDir Path home) throws Exception {
        Service<Shop> first = Service.of(
                Shop.class,
                tx -> () -> {
                    tx.send(MAILS, "tea");
                    return tx.version();
                },
                MAILS);
        Service<Next> second = Service.of(Next.class, tx -> tx::version);
        try (Deployment member = new Deployment(Deployment.Kind.MEMBERS_IN_MEMORY, home, 1, first)) {
            Shop shop = member.client(Shop.class).blocking();
            shop.order();
            member.service = second;
            member.restartAll();
            await(() -> shop.order() == 2);
            String metric = "seaworthy_service_outbox_bytes{outbox=\"mails\"}";
            assertTrue(MetricsPage.valueOf(member.clientAddress(1), metric) > 0);
            Path export = home.resolve("export");
            member.operate("export", export).expect(0);
            assertTrue(Files.readString(export).contains("tea"));

            CompletableFuture<String> delivered = new CompletableFuture<>();
            member.addRelay(Relay.of(second).to(MAILS, (_, mail) -> delivered.complete(mail)));

            assertEquals("tea", delivered.get());
            await(() -> MetricsPage.valueOf(member.clientAddress(1), metric) == 0);
        }
    }
}

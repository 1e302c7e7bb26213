package dev.seaworthy.cli.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.seaworthy.checker.explain.Browser;
import dev.seaworthy.cli.typed.Deployment.Kind;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.ApiOptions;
import dev.seaworthy.service.EmbeddedCluster;
import dev.seaworthy.typed.CallFailedException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the page at {@code /ui} in a real browser, if one is installed. Screenshots are in {@code target/pages}. */
@Tag("e2e")
@Timeout(180)
class StatusPageTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Duration LATER = Duration.ofDays(1);

    private static Browser browser;

    @TempDir
    Path home;

    @BeforeAll
    static void startBrowser() throws Exception {
        assumeTrue(Browser.program().isPresent(), "skipped: there is no Chromium on the PATH");
        browser = Browser.open(Browser.program().get(), URI.create("about:blank"), 1100, 900, false);
    }

    @AfterAll
    static void stopBrowser() throws Exception {
        if (browser != null) {
            browser.close();
        }
    }

    private static void open(HostPort server) throws Exception {
        browser.navigate(URI.create("http://" + server + "/ui"));
    }

    /** The visible text of an element, with one space between words. */
    private static String textOf(String id) throws Exception {
        String text = "(it => it?.checkVisibility() ? it.innerText.replace(/\\s+/g, ' ') : '')"
                + "(document.getElementById('" + id + "'))";
        // Otherwise a character could not be told from its escape.
        return URLDecoder.decode(browser.evaluate("encodeURIComponent(" + text + ")"), StandardCharsets.UTF_8);
    }

    private static void awaitText(String id, String regex) throws Exception {
        long begun = System.nanoTime();
        for (String text = textOf(id); !Pattern.compile(regex).matcher(text).find(); text = textOf(id)) {
            if (System.nanoTime() - begun > PATIENCE.toNanos()) {
                fail(id + " lacks " + regex + " in "
                        + browser.evaluate("document.body.innerText.replace(/\\s+/g, ' ')"));
            }
            browser.settle();
        }
    }

    /** The test's timeout ends the wait. */
    private static void await(String condition) throws Exception {
        while (!browser.evaluate(condition).equals("true")) {
            browser.settle();
        }
    }

    private static void follow(String id, String link) throws Exception {
        await("[...document.querySelectorAll('#" + id + " a')].some(it => it.text === '" + link + "' && !it.click())");
    }

    private static void saveScreenshot(String name, int width, int height, boolean dark) throws Exception {
        browser.emulate(width, height, dark);
        Files.write(Files.createDirectories(Path.of("target", "pages")).resolve(name + ".png"), browser.screenshot());
        assertEquals("true", browser.evaluate("document.documentElement.scrollWidth <= " + width));
    }

    /** Leaves two failed calls, one of which is a parked timer. */
    private static Library fill(Deployment cluster) throws Exception {
        Library library = cluster.client(Library.class).blocking();
        library.lend("ann", "Emma", 14, LATER);
        library.lend("bob", "Moby-Dick", 0, Duration.ZERO);
        library.lend("eve", "Lord Jim", 28, LATER);
        assertThrows(CallFailedException.class, () -> library.divide(0));
        return library;
    }

    @Test
    void memberShowsItsReplicasAndItsService() throws Exception {
        try (Deployment cluster = new Deployment(Kind.MEMBERS_IN_MEMORY, home, 3, Library.Rules.OPEN)) {
            Library library = fill(cluster);
            long leader = cluster.leader();
            open(cluster.clientAddress(leader));
            awaitText("cluster", "follower \\d+ – 0 works .*follower \\d+ – 0 works ");
            awaitText("tables", "loans 3 rows.*Moby-Dick");
            awaitText(
                    "calls",
                    "divide – it threw java.lang.ArithmeticException.*Business errors of commands are omitted");
            awaitText("parked", "timers: 1 .*remind 2 remind \\[2] .*ArithmeticException");
            saveScreenshot("member", 1100, 800, false);

            cluster.stop(leader % 3 + 1);
            library.lend("<img src=x onerror=alert(1)>", "</code><script>alert(2)</script>\u202e\u009b", 1, LATER);
            for (int i = 0; i < 17; i++) {
                library.lend("ann", "volume " + i, 1, LATER);
            }
            library.shelve(
                    new Library.Slot("hall", new Library.Place(Library.Floor.UPPER, 1)),
                    new BigDecimal(Long.MAX_VALUE));
            cluster.operate("suspend").expect(0);
            awaitText("cluster", "does not answer the leader.* follower \\d+ – [1-9]\\d+ does not answer");
            awaitText("tables", "Timers and outboxes are suspended");
            awaitText("tables", Pattern.quote("<img src=x onerror=alert(1)>"));
            awaitText("tables", Pattern.quote("</code><script>alert(2)</script>\\u202e\\u009b"));
            assertEquals("0", browser.evaluate("document.querySelectorAll('main img, main script').length"));
            assertThrows(IllegalStateException.class, () -> browser.evaluate("document.body.innerHTML = '<b>'"));
            saveScreenshot("narrow", 400, 900, true);
            browser.evaluate("document.getElementById('rows-N').focus()");
            follow("tables", "Next page");
            awaitText("tables", "key value 21 .*volume 16.* First page");
            assertEquals("First page", browser.evaluate("document.activeElement.text"));
            follow("tables", "Previous page");
            awaitText("tables", "key value 1 .*Emma");
            follow("tables", "slots");
            awaitText("tables", "hall.*" + Long.MAX_VALUE);

            browser.navigate(URI.create("http://" + cluster.clientAddress((leader + 1) % 3 + 1) + "/"));
            awaitText("cluster", (leader % 3 + 1) + " voter – – – unknown here");
            open(cluster.clientAddress(leader));
            cluster.stop((leader + 1) % 3 + 1);
            awaitText("cluster", "This member knows no leader");
            cluster.stop(leader);
            awaitText("cluster", "The server does not answer");
            assertEquals("", textOf("tables"));
        }
    }

    @Test
    void hostShowsItsGroupsByHealth() throws Exception {
        try (Deployment cluster = new Deployment(Kind.HOSTS_IN_MEMORY, home, 3, Library.Rules.OPEN)) {
            fill(cluster);
            long leader = cluster.leader();
            long other = leader % 3 + 1;
            LongStream.rangeClosed(2, 23)
                    .mapToObj(id -> cluster.createGroup(id, List.of(id == 22 ? other % 3 + 1 : leader)))
                    .toList()
                    .forEach(CompletableFuture::join);
            cluster.createGroup(24).join();
            open(cluster.clientAddress(leader));
            awaitText("groups", "23 healthy ?1 on other hosts");
            follow("groups", "1");
            awaitText("group", "Group 1 .*follower \\d+ – 0 ");
            awaitText("tables", "loans 3 rows.*Moby-Dick");
            awaitText("calls", "divide – it threw");
            awaitText("parked", "remind 2");
            saveScreenshot("host", 1100, 1100, true);
            follow("groups", "All groups");
            follow("groups", "Next page");
            follow("groups", "22");
            awaitText("group", "Group 22 This host runs no replica");
            assertEquals("", textOf("tables"));
            assertEquals("403", post("/groups/1/service/sign", "[]", "cors"));

            cluster.stop(other);
            follow("groups", "All groups");
            follow("groups", "First page");
            awaitText("cluster", "does not hear from host " + other);
            awaitText("groups", "hosts 1 impaired \\d 1, 2, 3 24 impaired \\d 1, 2, 3 2 healthy");
        }
    }

    @Test
    void stateMachineThatIsNoServiceIsNotAsked() throws Exception {
        try (EmbeddedCluster store = EmbeddedCluster.start(home, 1, (id, it) -> it.keyValueStore(ApiOptions.DEFAULT))) {
            open(store.server(1).clientAddress().orElseThrow());
            awaitText("cluster", "1 \\(this one\\) leader");
            awaitText("updated", "updated");
            String requests = browser.evaluate("performance.getEntriesByType('resource').map(it => it.name)");
            assertTrue(requests.contains("/status") && !requests.contains("/service/"), requests);
        }
    }

    private static void logIn(String user, String password) throws Exception {
        awaitText("login", "Password");
        browser.evaluate("(form => { form.user.value = '" + user + "'; form.password.value = '" + password
                + "'; form.requestSubmit(); })(document.forms.login)");
    }

    private static void logOut() throws Exception {
        awaitText("logout", "Log out");
        browser.click("#logout");
        awaitText("login", "Password");
        assertEquals("", textOf("tables"));
    }

    @Test
    void readerHasTheRightsOfItsLogin() throws Exception {
        try (Deployment cluster = new Deployment(Kind.MEMBERS_IN_MEMORY, home, 1, Library.Rules.OPEN)) {
            fill(cluster);
            cluster.enableUsers();
            open(cluster.clientAddress(1));
            logIn("root", "wrong");
            awaitText("refusal", "invalid user ID or password");
            assertEquals("", textOf("cluster"));
            saveScreenshot("login", 700, 450, false);
            logIn("root", "secret");
            awaitText("tables", "Moby-Dick");
            assertEquals("0", browser.evaluate("localStorage.length + sessionStorage.length + document.cookie"));
            logOut();
            logIn("ann", "secret");
            awaitText("tables", "Table access is off");
            awaitText("parked", "Permission denied");
            logOut();
            logIn("bob", "secret");
            awaitText("tables", "Permission denied");
        }
    }

    /** Runs a script in the page, and gives the text that its promise has. */
    private static String resultOf(String promise) throws Exception {
        browser.evaluate("(" + promise + ").then(String, it => it.name).then(it => document.body.append("
                + "Object.assign(document.createElement('p'), {id: 'result', textContent: it})))");
        await("document.getElementById('result') !== null");
        return browser.evaluate("(it => (it.remove(), it.textContent))(document.getElementById('result'))");
    }

    private static String post(String url, String body, String mode) throws Exception {
        return resultOf("fetch('" + url + "', {method: 'POST', mode: '" + mode + "', body: '" + body
                + "'}).then(it => it.status)");
    }

    @Test
    void noPageCallsAMethodAndNoOtherSiteReads() throws Exception {
        HttpServer site = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        site.createContext("/", exchange -> {
            exchange.getResponseHeaders().set("Content-Type", "text/html");
            exchange.sendResponseHeaders(200, 0);
            exchange.close();
        });
        site.start();
        try (Deployment cluster = new Deployment(Kind.MEMBERS_IN_MEMORY, home, 1, Library.Rules.CLOSED)) {
            Library library = fill(cluster);
            String server = "http://" + cluster.clientAddress(1);
            String loan = "[\"joe\", \"Kim\", 1, \"P1D\"]";
            open(cluster.clientAddress(1));
            awaitText("tables", "Table access is off");
            awaitText("parked", "remind 2 remind – ");
            assertFalse(textOf("tables").contains("loans"));
            assertEquals("403", post(server + "/service/lend", loan, "cors"));
            for (String path : List.of("kv/range", "kv/put", "auth/enable", "maintenance/snapshot")) {
                assertEquals("403", post(server + "/v3/" + path, "{}", "cors"));
            }

            browser.navigate(URI.create("http://127.0.0.1:" + site.getAddress().getPort()));
            // The browser sends this one without asking, and hides the answer.
            assertEquals("0", post(server + "/service/lend", loan, "no-cors"));
            assertEquals(List.of(), library.loansOf("joe"));
            assertEquals("TypeError", post(server + "/v3/maintenance/status", "{}", "cors"));
            resultOf("new Promise(onload => document.body.append(Object.assign(document.createElement('iframe'),"
                    + " {onload, src: '" + server + "/ui'})))");
            assertTrue(browser.complaints().stream().anyMatch(it -> it.contains("frame-ancestors")));
        } finally {
            site.stop(0);
        }
    }
}

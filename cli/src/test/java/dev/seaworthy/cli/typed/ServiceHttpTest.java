package dev.seaworthy.cli.typed;

import static dev.seaworthy.cli.typed.OperatedServiceTest.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.seaworthy.cli.typed.Deployment.Kind;
import dev.seaworthy.client.StateMachineClient;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.EmbeddedCluster;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.Transaction;
import java.math.BigDecimal;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Calls the methods of a service over HTTP. */
@Tag("e2e")
@Timeout(180)
class ServiceHttpTest {
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    Path home;

    /** The status and the body, with single quotes. */
    private String post(String url, String body, String... headers) throws Exception {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(url)).POST(HttpRequest.BodyPublishers.ofString(json(body)));
        return send(headers.length == 0 ? request : request.headers(headers));
    }

    private String send(HttpRequest.Builder request) throws Exception {
        HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body().strip().replace('"', '\'');
    }

    private static void assertBegins(String expected, String actual) {
        assertTrue(actual.startsWith(expected), actual);
    }

    @ParameterizedTest
    @EnumSource(names = {"MEMBERS_IN_MEMORY", "HOSTS_ON_DISK"})
    void followerServesMethodsWithFittingStatuses(Kind kind) throws Exception {
        try (Deployment cluster = new Deployment(kind, home, 3, Library.Rules.CLOSED)) {
            long leader = cluster.leader();
            String path = kind.hasHosts() ? "/groups/1/service/" : "/service/";
            String server = "http://" + cluster.clientAddress(leader % 3 + 1);
            String url = server + path;
            String emma = "['ann','Emma',7,'P1D']";
            assertEquals("200 1", post(url + "lend", emma, "Idempotency-Key", "k"));
            assertEquals("200 1", post(url + "lend", "\uFEFF" + emma, "Idempotency-Key", "\"k\""));
            assertEquals("200 [1]", post(url + "loansOf", "['ann']"));
            assertEquals("200 'anonymous'", post(url + "sign", ""));
            assertEquals("200 'anonymous'", post("http://" + cluster.clientAddress(leader) + path + "sign", ""));
            assertEquals("422 {'error':'OnLoan','message':'OnLoan','detail':1}", post(url + "lend", emma));
            assertBegins("422 {'error':'IdempotencyKeyInUse'", post(url + "divide", "[1]", "Idempotency-Key", "k"));
            assertBegins(
                    "500 {'error':'CallFailed','message':'it threw java.lang.Arithmetic", post(url + "divide", "[0]"));
            for (String body : List.of(
                    "['1']",
                    "[1,2]",
                    "{}",
                    "[1",
                    "[1],0,0,{'for':{'name':'root'}}",
                    "[".repeat(500) + "]".repeat(500),
                    "[".repeat(100_000))) {
                assertBegins("400 {'error':'InvalidInput'", post(url + "divide", body));
            }
            // Each size meets another limit: that of a request, of a gRPC message, and of a body.
            for (int kib : List.of(1_600, 2_048, 4_096)) {
                assertBegins("413 {'error':'TooLarge'", post(url + "loansOf", "['" + "x".repeat(kib << 10) + "']"));
            }
            for (String method : List.of("remind", "other", "$receive", "$channels", "$fillIndex")) {
                assertBegins("404 {'error':'NotFound'", post(url + method, "[1]"));
            }
            assertBegins("404 {'error':'NotFound'", post(server + "/groups/9/service/sign", ""));
            assertBegins("403 {'error':'AccessDenied'", post(url + "$scan", "[{'table':'loans'}]"));
            assertBegins("405", send(HttpRequest.newBuilder(URI.create(url + "sign"))));

            JsonNode api =
                    new ObjectMapper().readTree(URI.create(url + "openapi.json").toURL());
            assertEquals(api, cluster.operate("describe", "--openapi").json());
            assertEquals(5, api.get("paths").size());
            assertEquals(
                    json("[{'type':'string'},{'type':'string'},{'type':'integer','format':'int32'},"
                            + "{'type':'string','pattern':'^-?P[-0-9.DTHMS]+$'}]"),
                    api.get("paths")
                            .get(path + "lend")
                            .at("/post/requestBody/content/application~1json/schema/prefixItems")
                            .toString());
        }
    }

    interface Echo {
        final class UnknownException extends Exception {
            final String item;

            UnknownException(String item) {
                this.item = item;
            }
        }

        record Values(long id, double weight, BigDecimal price, Optional<String> note) {}

        Values echo(Values values);

        long next(String item) throws UnknownException;
    }

    record EchoRules(Transaction tx) implements Echo {
        @Override
        public Values echo(Values values) {
            return values;
        }

        @Override
        public long next(String item) throws UnknownException {
            if (!item.equals("tea")) {
                throw new UnknownException(item);
            }
            return tx.nextId("id");
        }
    }

    @Test
    void valuesKeysAndTracesArriveUnchanged() throws Exception {
        Set<String> traces = ConcurrentHashMap.newKeySet();
        Service<Echo> service = Service.of(Echo.class, EchoRules::new).withTracer((_, _, headers) -> {
            traces.addAll(headers.values());
            return _ -> {};
        });
        try (var cluster = EmbeddedCluster.start(home, 1, (_, it) -> it.stateMachine(service.inMemory()))) {
            Echo keyed = ServiceClient.of(Echo.class, cluster.server(1))
                    .withIdempotencyKey("schlüssel")
                    .blocking();
            assertEquals(1, keyed.next("tea"));
            HostPort address = cluster.server(1).clientAddress().orElseThrow();
            String url = "http://" + address + "/service/";

            assertEquals(
                    "200 {'id':'9007199254740993','note':null,'price':'0.10','weight':1.5}",
                    post(
                            url + "echo",
                            "[{'id':'9007199254740993','weight':1.5,'price':'0.10'}]",
                            "traceparent",
                            "00-1"));
            assertEquals(Set.of("00-1"), traces);
            assertBegins("400", post(url + "echo", "[{'id':9007199254740993,'weight':1,'price':'1'}]"));
            assertBegins("400", post(url + "echo", "[{'id':1,'weight':'12f','price':'1'}]"));
            assertBegins("400", post(url + "echo", "[{'id':1,'weight':1,'price':0.1}]"));
            assertEquals(
                    "422 {'error':'UnknownException','message':'milk','detail':'milk'}",
                    post(url + "next", "['milk']"));
            try (Socket socket = new Socket(address.host(), address.port())) {
                socket.getOutputStream().write("""
                                POST /service/next HTTP/1.1\r
                                Host: localhost\r
                                Idempotency-Key: schlüssel\r
                                Content-Length: 7\r
                                Connection: close\r
                                \r
                                ["tea"]""".getBytes(StandardCharsets.UTF_8));
                String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                assertTrue(answer.endsWith("\r\n\r\n1\n"), answer);
            }
        }
    }

    interface Waiting {
        @Query
        default void await() {
            // Until the timeout of the call interrupts it.
            while (!Thread.currentThread().isInterrupted()) {
                LockSupport.park();
            }
        }
    }

    /** The call outlasts the 5 s that the store's requests may take. */
    @Test
    void callMayTakeAsLongAsInJava() throws Exception {
        Service<Waiting> service =
                Service.of(Waiting.class, _ -> new Waiting() {}).withCallTimeout(Duration.ofSeconds(6));
        try (var cluster = EmbeddedCluster.start(
                home, 1, (_, it) -> it.requestTimeout(Duration.ofMinutes(1)).stateMachine(service.inMemory()))) {
            assertBegins(
                    "500 {'error':'CallFailed'",
                    post("http://" + cluster.server(1).clientAddress().orElseThrow() + "/service/await", ""));
        }
    }

    @Test
    void callHasTheNameAndTheRightsOfItsUser() throws Exception {
        try (Deployment cluster = new Deployment(Kind.MEMBERS_IN_MEMORY, home, 3, Library.Rules.OPEN)) {
            cluster.enableUsers();
            String server = "http://" + cluster.clientAddress(cluster.leader() % 3 + 1);
            Map<String, String> tokens = new HashMap<>();
            for (String user : List.of("root", "ann", "bob")) {
                String answer = post(server + "/v3/auth/authenticate", "{'name':'" + user + "','password':'secret'}");
                tokens.put(user, answer.replaceFirst(".*'token':'([^']+)'.*", "$1"));
            }
            String url = server + "/service/";
            String row = "[{'table':'loans','key':1,'value':{'reader':'a','book':'b','days':1},'sequence':'loan'}]";
            assertBegins("401", post(url + "sign", ""));
            assertBegins("401", send(HttpRequest.newBuilder(URI.create(url + "openapi.json"))));
            assertBegins("401", post(url + "sign", "", "Authorization", "wrong"));
            assertBegins("403", post(url + "sign", "", "Authorization", tokens.get("bob")));
            assertEquals("200 'ann'", post(url + "sign", "", "Authorization", "Bearer " + tokens.get("ann")));
            assertBegins("403", post(url + "$correct", row, "Authorization", tokens.get("ann")));
            assertBegins("403", post(url + "$scan", "[{'table':'loans'}]", "Authorization", tokens.get("ann")));
            assertEquals("200 {}", post(url + "$correct", row, "Authorization", tokens.get("root")));

            try (StateMachineClient ann =
                    new StateMachineClient(cluster.members.connectOptions().withUser("ann", "secret"))) {
                byte[] asRoot = json("['sign',[],0,0,{'for':{'name':'root'}}]").getBytes(StandardCharsets.UTF_8);
                assertTrue(new String(ann.execute(asRoot).join(), StandardCharsets.UTF_8).contains("only a server"));
            }
        }
    }

    @Test
    void onlyTheServersOwnPageMayRead() throws Exception {
        try (Deployment cluster = new Deployment(Kind.MEMBERS_IN_MEMORY, home, 1, Library.Rules.OPEN)) {
            HostPort address = cluster.clientAddress(1);
            String own = "http://" + address;
            assertBegins("200", post(own + "/service/$describe", "", "Origin", own));
            for (String method : List.of("sign", "loansOf", "$correct", "$suspend")) {
                assertBegins("403", post(own + "/service/" + method, "", "Origin", own));
            }
            for (String origin : List.of("http://other.example", "null", "http://" + address.host() + ":1")) {
                assertBegins("403", post(own + "/service/$describe", "", "Origin", origin));
            }
            // As a browser sends it after another site has pointed its name at this address.
            try (Socket socket = new Socket(address.host(), address.port())) {
                socket.getOutputStream().write("""
                                POST /service/$describe HTTP/1.1\r
                                Host: other.example\r
                                Origin: http://other.example\r
                                Connection: close\r
                                \r
                                """.getBytes(StandardCharsets.US_ASCII));
                assertBegins(
                        "HTTP/1.1 403", new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
            }
        }
    }
}

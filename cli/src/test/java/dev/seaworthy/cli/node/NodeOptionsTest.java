package dev.seaworthy.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.OptionDefaults;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Tests a node's settings from its file, its environment and its command line, and the page that documents them. */
class NodeOptionsTest {
    private static final Path PAGE = Path.of(System.getProperty("seaworthy.home"), "docs/operators/node-options.md");

    @TempDir
    Path home;

    @Test
    void theExitCodeOfANodeThatHasHaltedCanBeChosen() {
        assertEquals(ExitCode.FOUND, NodeCommand.haltCode(null));
        assertEquals(ExitCode.FOUND, NodeCommand.haltCode(""));
        assertEquals(74, NodeCommand.haltCode("74"));
        for (String wrong : List.of("0", "-1", "100", "seven")) {
            String said = assertThrows(BadInputException.class, () -> NodeCommand.haltCode(wrong))
                    .getMessage();
            assertEquals("SEAWORTHY_HALT_CODE must be a number from 1 to 99, not \"" + wrong + "\"", said);
        }
    }

    @Test
    void optionsPageMatchesTheOptions() throws IOException {
        String options = Shell.run("options").expect(0).out();
        assertEquals(options, Files.readString(PAGE), "./seaworthy options > docs/operators/node-options.md");
    }

    @Test
    void everyOptionHasItsOwnDescriptionAndDefault() {
        for (Object command : List.of(new NodeCommand(), new InitCommand())) {
            for (OptionSpec option : CommandSpec.forAnnotatedObject(command).options()) {
                if (option.hidden()) {
                    continue;
                }
                String meaning = OptionsPage.meaning(option);
                assertTrue(meaning.matches("(?s)[A-Z].*[.]"), option.longestName() + ": " + meaning);
                assertFalse(meaning.toLowerCase(java.util.Locale.ROOT).contains("default"), meaning);
            }
        }
    }

    @Test
    void unknownKeyIsRefusedWithItsPositionAndTheClosestMatch() throws IOException {
        Path file = file("# a comment \\\nid=3\n\nlisten-clent=127.0.0.1:1\n");
        assertEquals(
                file + ":4: unknown name \"listen-clent\"; did you mean \"listen-client\"? Valid names are "
                        + String.join(", ", NodeConfigKeys.inFile()),
                refusal(file));
    }

    @Test
    void keyIsUpdatedRegardlessOfItsPositionAndSyntax() throws IOException {
        Path file = file("# peers=here \\\nid=3\npeers : 1=a:1,\\\n  2=b:2\n\n  data d\n");
        String changed = NodeConfigFile.changed(file, Map.of("peers", "1=c:3", "clients", "1=c:4"));
        assertEquals("# peers=here \\\nid=3\npeers=1=c:3\n\n  data d\nclients=1=c:4\n", changed);
        NodeConfigFile read = NodeConfigFile.read(file(changed));
        assertEquals("1=c:3", read.addresses("peers").orElseThrow().toString());
        assertEquals("1=c:4", read.addresses("clients").orElseThrow().toString());
    }

    @Test
    void aFileIsUtf8WithOrWithoutAByteOrderMark() throws IOException {
        assertEquals(3L, NodeConfigFile.read(file("\uFEFFid=3\n")).number("id").orElseThrow());
        Path other = file("");
        Files.write(other, "\uFEFFid=3\n".getBytes(StandardCharsets.UTF_16LE));
        assertEquals("cannot read " + other + ": it is not UTF-8 text; save it as UTF-8", refusal(other));
    }

    @Test
    void valuesAreReadAsPeopleAndOtherProgramsWriteThem() throws IOException {
        Path file = file("id=\"3\"\ndata = \" d \" \nplaintext-anywhere=TRUE\n");
        NodeConfigFile read = NodeConfigFile.read(file);
        assertEquals(Optional.of(3L), read.number("id"));
        assertEquals(Optional.of(file.resolveSibling("d")), read.path("data"));
        assertEquals(Optional.of(true), read.flag("plaintext-anywhere"));
        NodeConfigFile both = read.withEnvironment(Map.of("SEAWORTHY_NODE_ID", " ", "SEAWORTHY_NODE_TLS_KEY", "\"\""));
        assertEquals(Optional.of(3L), both.number("id"), "an empty variable is one that is not set");
        assertEquals(Optional.empty(), both.path("tls-key"));
        Path empty = file("id=3\ndata=\n");
        assertEquals(empty + ":2: data has no value; give it one, or remove the line", refusal(empty));
    }

    @Test
    void onlyNumericOptionsNeedANumber() throws IOException {
        List<Class<?>> numeric = List.of(int.class, Integer.class, long.class, Long.class);
        CommandSpec node = CommandSpec.forAnnotatedObject(new NodeCommand());
        for (String key : NodeConfigKeys.inFile()) {
            OptionSpec option = node.findOption(key);
            String said;
            try {
                said = NodeConfigFile.read(file(key + "=report\n"))
                        .textOf(option)
                        .orElseThrow();
            } catch (BadInputException e) {
                said = e.getMessage();
            }
            assertEquals(numeric.contains(option.type()), said.contains(key + " must be a number"), said);
        }
    }

    @Test
    void divergencePolicyIsReadFromTheFile() throws IOException {
        OptionSpec policy = CommandSpec.forAnnotatedObject(new NodeCommand()).findOption("divergence-policy");
        assertEquals(
                Optional.of("report"),
                NodeConfigFile.read(file("divergence-policy=report\n")).textOf(policy));
        NodeConfigFile wrong = NodeConfigFile.read(file("divergence-policy=ignore\n"));
        String said = assertThrows(BadInputException.class, () -> wrong.textOf(policy))
                .getMessage();
        assertTrue(said.contains(":1: divergence-policy: expected report,"), said);
    }

    @Test
    void keyMayAppearOnlyOnce() throws IOException {
        Path file = file("id=3\ndata=d\nid=4\n");
        assertEquals(file + ":3: id is already set at " + file + ":1", refusal(file));
    }

    @Test
    void invalidValueIsReportedWithItsPosition() throws IOException {
        Path file =
                file("id=three\nplaintext-anywhere=yes\n! a note \\\n\npeers = 1=a:1,\\\n  2=b:2\nmetrics=nowhere\n");
        NodeConfigFile read = NodeConfigFile.read(file);
        assertEquals(
                file + ":1: id must be a number, not \"three\"",
                assertThrows(BadInputException.class, () -> read.number("id")).getMessage());
        assertEquals(
                file + ":2: plaintext-anywhere: expected true or false, not \"yes\"",
                assertThrows(BadInputException.class, () -> read.flag("plaintext-anywhere"))
                        .getMessage());
        assertEquals("1=a:1,2=b:2", read.addresses("peers").orElseThrow().toString());
        String bad = assertThrows(BadInputException.class, () -> read.address("metrics"))
                .getMessage();
        assertTrue(bad.startsWith(file + ":7: metrics: "), bad);
    }

    @Test
    void namesInCertificatesNeedCertificates() {
        Path member = home.resolve("new").resolve("node-1");
        Shell.run(
                        "init",
                        "--dir",
                        home.resolve("new").toString(),
                        "--peers",
                        "1=127.0.0.1:2380",
                        "--clients",
                        "1=127.0.0.1:2379")
                .expect(0);
        String refusal = Shell.run(
                        "node", "--config", member.resolve("node.properties").toString(), "--tls-member-names")
                .expect(2)
                .err();
        assertTrue(refusal.contains("--tls-member-names needs certificates"), refusal);
    }

    @Test
    void environmentOverridesTheFile() throws IOException {
        NodeConfigFile file = NodeConfigFile.read(file("id=3\ndata=d\ntls-key=key\n"));
        NodeConfigFile both = file.withEnvironment(Map.of(
                "SEAWORTHY_NODE_ID", "4",
                "SEAWORTHY_NODE_TLS_KEY", "other",
                "SEAWORTHY_NODE_PLAINTEXT_ANYWHERE", "true",
                "SEAWORTHY_NODE_CONFIG", "elsewhere",
                "SEAWORTHY_DEBUG", "1"));
        assertEquals(Optional.of(4L), both.number("id"));
        assertEquals(Optional.of(home.resolve("d")), both.path("data"));
        assertEquals(Optional.of(Path.of("other").toAbsolutePath()), both.path("tls-key"));
        assertEquals(Optional.of(true), both.flag("plaintext-anywhere"));
        assertEquals(Optional.empty(), both.flag("metrics-plaintext"));
        BadInputException slip = assertThrows(
                BadInputException.class, () -> file.withEnvironment(Map.of("SEAWORTHY_NODE_PEER", "1=a:1")));
        assertTrue(
                slip.getMessage()
                        .startsWith("the environment: unknown name \"SEAWORTHY_NODE_PEER\"; did you mean"
                                + " \"SEAWORTHY_NODE_PEERS\"?"),
                slip.getMessage());
        BadInputException bad = assertThrows(
                BadInputException.class,
                () -> file.withEnvironment(Map.of("SEAWORTHY_NODE_CLUSTER_ID", "x"))
                        .number("cluster-id"));
        assertEquals("SEAWORTHY_NODE_CLUSTER_ID: cluster-id must be a number, not \"x\"", bad.getMessage());
    }

    @Test
    void commandLineOverridesTheEnvironmentWhichOverridesTheFile() throws IOException {
        Path file = file("id=3\ncluster-id=7\nplaintext-anywhere=true\nmetrics-plaintext=true\ntls-key=${x}$$\n");
        Map<String, String> environment = Map.of("SEAWORTHY_NODE_ID", "4", "SEAWORTHY_NODE_CLUSTER_ID", "8");
        CommandLine node = new CommandLine(new NodeCommand())
                .setDefaultValueProvider(new OptionDefaults(new NodeDefaults(environment)::of));
        node.parseArgs("--plaintext-anywhere", "--config", file.toString(), "--metrics-plaintext", "--id=5");
        Map<String, Object> expected = Map.of(
                "--id",
                5L,
                "--cluster-id",
                8L,
                "--plaintext-anywhere",
                true,
                "--metrics-plaintext",
                true,
                "--tls-member-names",
                false,
                "--tls-key",
                home.resolve("${x}$$"));
        expected.forEach((option, value) ->
                assertEquals(value, node.getCommandSpec().findOption(option).getValue(), option));
    }

    @Test
    void helpAndUnknownOptionsTakePrecedenceOverConfigurationErrors() {
        String gone = home.resolve("gone").toString();
        Shell.run("node", "--config", gone, "--help").expect(0);
        String slip = Shell.run("node", "--config", gone, "--dta").expect(2).err();
        assertTrue(slip.startsWith("seaworthy node: Unknown option: '--dta'"), slip);
        assertEquals(
                "seaworthy node: there is no file " + gone + System.lineSeparator(),
                Shell.run("node", "--config", gone).expect(2).err());
    }

    private Path file(String text) throws IOException {
        return Files.writeString(home.resolve("node.properties"), text);
    }

    private static String refusal(Path file) {
        return assertThrows(BadInputException.class, () -> NodeConfigFile.read(file))
                .getMessage();
    }
}

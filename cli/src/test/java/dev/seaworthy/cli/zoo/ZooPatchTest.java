package dev.seaworthy.cli.zoo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.zoo.PatchableSources;
import dev.seaworthy.zoo.ZooPatch;
import dev.seaworthy.zoo.ZooPatchException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ZooPatchTest {
    private static final String A = "engine/src/main/java/x/A.java";
    private static final String B = "storage/src/main/java/x/B.java";
    private static final String TEXT = "one\ntwo\nthree\nfour\nfive\nsix\nseven\neight\nnine\nten\neleven\ntwelve\n";
    private static final String BODY = """
            @@ A
            -two
            +TWO
            @@ A
             ten
            +ten and a half
            """;
    private static final String CHANGED = TEXT.replace("two\n", "TWO\n").replace("ten\n", "ten\nten and a half\n");

    @TempDir
    private Path home;

    @BeforeEach
    void writeSources() throws IOException {
        for (String path : new String[] {A, B}) {
            Files.createDirectories(home.resolve(path).getParent());
            Files.writeString(home.resolve(path), TEXT);
        }
    }

    @Test
    void theHeaderIsReadAndContinues() throws Exception {
        ZooPatch patch = read("017-a-bug.patch", """
                # name: a-bug
                # breaks: §5.2: a rule
                #   on two lines
                # source: a paper
                # shows: in a crash
                """ + BODY);
        assertEquals("a-bug", patch.name());
        assertEquals("§5.2: a rule on two lines", patch.breaks());
        assertEquals("a paper", patch.source());
        assertEquals("in a crash", patch.shows());
    }

    @Test
    void replacementsChangeTheTextAndNothingElse() throws Exception {
        assertEquals(Map.of(A, CHANGED), apply(BODY));
        assertEquals(TEXT, Files.readString(home.resolve(A)), "sources stay as they are");
    }

    @Test
    void aPatchMayChangeSeveralFiles() throws Exception {
        assertEquals(Map.of(A, CHANGED, B, CHANGED), apply(BODY + BODY.replace("@@ A", "@@ B")));
    }

    @Test
    void patchFollowsItsClassToAnotherModule() throws Exception {
        String moved = "storage/src/main/java/x/A.java";
        Files.move(home.resolve(A), home.resolve(moved));

        assertEquals(Map.of(moved, CHANGED), apply(BODY));
    }

    @Test
    void indentationAndWrappingDoNotMatter() throws Exception {
        Files.writeString(home.resolve(A), "a();\n    call(\n        x, y)\n    .next(); b();");

        assertEquals(Map.of(A, "a();\n    c(); b();"), apply("@@ A\n-call(x,\n-  y).next();\n+c();"));
    }

    @Test
    void commentInTheNewTextDoesNotSwallowTheRestOfTheLine() throws Exception {
        Files.writeString(home.resolve(A), "a(); b();");

        assertEquals(Map.of(A, "c(); // why\n b();"), apply("@@ A\n-a();\n+c(); // why"));
    }

    @Test
    void oldTextDecidesBetweenClassesOfOneName() throws Exception {
        Path namesake = Files.writeString(home.resolve("storage/src/main/java/x/A.java"), "other");
        assertEquals(Map.of(A, CHANGED), apply(BODY));

        Files.writeString(namesake, TEXT);
        assertDoesNotApply("expected once in A, but found 2 times: two", BODY);
    }

    @Test
    void oldTextMustOccurExactlyOnceAndInWholeWords() throws Exception {
        assertDoesNotApply("expected once in A, but found 0 times: ten twelve", "@@ A\n-ten\n-twelve");
        assertDoesNotApply("found 0 times: even", "@@ A\n-even");
        assertDoesNotApply("found 0 times: eigh", "@@ A\n-eigh");
        Files.writeString(home.resolve(A), "a(); a(); a();");
        assertDoesNotApply("found 2 times: a(); a();", "@@ A\n-a(); a();");
    }

    @Test
    void classMustBeInTheMainSourcesOfAProductionModule() throws Exception {
        for (String folder : new String[] {"engine/src/test/java", "sim/src/main/java"}) {
            Files.writeString(Files.createDirectories(home.resolve(folder)).resolve("C.java"), TEXT);
        }

        assertDoesNotApply("there is no class C in the modules engine, ", "@@ C\n-two");
    }

    @Test
    void outputOfGitDiffIsAPatch() throws Exception {
        assertEquals(Map.of(A, CHANGED), apply("""
                diff --git a/engine/src/main/java/x/A.java b/engine/src/main/java/x/A.java
                index 7e014ca6a..226d1b1f1 100644
                --- a/engine/src/main/java/x/A.java
                +++ b/engine/src/main/java/x/A.java
                @@ -1,3 +1,3 @@
                 one
                -two
                +TWO
                 three
                @@ -10,3 +10,4 @@ some context
                 ten
                +ten and a half
                 eleven
                 twelve
                """));
    }

    @Test
    void invalidZooPatchIsRefused() {
        String header = PatchFiles.header("x");
        assertMalformed("expected the name of a patch", "x.txt", header + BODY);
        assertMalformed("there is no text to replace", "001-x.patch", header);
        assertMalformed("there is no text to replace", "001-x.patch", header + "@@ A\n+new");
        assertMalformed("but found '@@'", "001-x.patch", header + "@@\n-two");
        assertMalformed("but found '@@ x.B'", "001-x.patch", header + BODY + "@@ x.B\n-one");
        assertMalformed("but found '*ten'", "001-x.patch", header + BODY.replace(" ten\n", "*ten\n"));
    }

    private Map<String, String> apply(String body) throws IOException, ZooPatchException {
        return read("001-x.patch", PatchFiles.header("x") + body).apply(new PatchableSources(home));
    }

    private void assertDoesNotApply(String expected, String body) {
        String message =
                assertThrows(ZooPatchException.class, () -> apply(body)).getMessage();
        assertTrue(message.contains(expected) && message.contains("001-x.patch"), message);
    }

    private void assertMalformed(String expected, String name, String text) {
        String message =
                assertThrows(ZooPatchException.class, () -> read(name, text)).getMessage();
        assertTrue(message.contains(expected) && message.contains(name), message);
    }

    private ZooPatch read(String name, String text) throws IOException, ZooPatchException {
        return ZooPatch.read(Files.writeString(home.resolve(name), text));
    }

    @Test
    void patchWithoutHeaderIsNamedAfterItsFile() throws Exception {
        ZooPatch bare = read("007-lost-vote.patch", BODY);
        assertEquals("lost-vote", bare.name());
        assertEquals(ZooPatch.UNSPECIFIED, bare.shows());
        ZooPatch other = read("mine.patch", "Some words\nSource: a paper\n# colour: green\n" + BODY);
        assertEquals("mine", other.name());
        assertEquals("a paper", other.source());
    }
}

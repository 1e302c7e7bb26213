package dev.seaworthy.cli.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class LinksTest {
    private static final Path ROOT = Path.of(System.getProperty("seaworthy.home"));
    private static final String INDEX = "docs/README.md";
    private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)#]*)(?:#([^)]*))?\\)");
    private static final Pattern PACKED = Pattern.compile("<(?:source|directory)>\\.\\./([^<]+)<");

    @Test
    void everyLinkLeadsToAFileAndAHeadingThatExist() throws IOException {
        List<String> dead = new ArrayList<>();
        int links = 0;
        for (String page : Pages.all(ROOT)) {
            for (MatchResult link :
                    LINK.matcher(Block.textBetween(ROOT, page)).results().toList()) {
                links++;
                Path here = ROOT.resolve(page);
                Path target = link.group(1).isEmpty() ? here : here.resolveSibling(link.group(1));
                if (!Files.exists(target)
                        || link.group(2) != null && !anchors(target).contains(link.group(2))) {
                    dead.add(page + ": " + link.group());
                }
            }
        }
        assertEquals(List.of(), dead);
        assertTrue(links > 100, "only " + links + " links were found");
    }

    /** The archive has the pages, but only some of the other files of a checkout. */
    @Test
    void everyLinkLeadsToAFileOfTheReleaseArchive() throws IOException {
        List<Path> packed = PACKED.matcher(Files.readString(ROOT.resolve("cli/src/assembly/archive.xml")))
                .results()
                .map(source -> ROOT.resolve(source.group(1)).normalize())
                .toList();
        List<String> dead = new ArrayList<>();
        for (String page : Pages.all(ROOT)) {
            Path here = ROOT.resolve(page).normalize();
            if (packed.stream().anyMatch(here::startsWith)) {
                LINK.matcher(Block.textBetween(ROOT, page))
                        .results()
                        .filter(link -> !link.group(1).isEmpty())
                        .map(link -> here.resolveSibling(link.group(1)).normalize())
                        .filter(target -> packed.stream().noneMatch(target::startsWith))
                        .forEach(target -> dead.add(page + ": " + target));
            }
        }
        assertEquals(List.of(), dead);
        assertTrue(packed.contains(ROOT.resolve("docs").normalize()), packed::toString);
    }

    /** The site has only the pages that the index lists. */
    @Test
    void theIndexListsEveryPage() throws IOException {
        List<Path> listed = LINK.matcher(Block.textBetween(ROOT, INDEX))
                .results()
                .map(link -> ROOT.resolve(INDEX).resolveSibling(link.group(1)).normalize())
                .toList();
        List<String> missing = new ArrayList<>(Pages.all(ROOT));
        missing.removeAll(List.of("README.md", INDEX));
        missing.removeIf(page -> listed.contains(ROOT.resolve(page).normalize()));
        assertEquals(List.of(), missing, "add these to " + INDEX);
    }

    /** As GitHub derives them from headings. */
    private static List<String> anchors(Path page) throws IOException {
        return Files.readAllLines(page).stream()
                .filter(line -> line.startsWith("#"))
                .map(line -> line.replaceAll("[^\\w -]", "").strip().replace(' ', '-'))
                .map(anchor -> anchor.toLowerCase(Locale.ROOT))
                .toList();
    }
}

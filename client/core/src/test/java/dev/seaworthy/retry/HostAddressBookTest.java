package dev.seaworthy.retry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.retry.HostAddressBook.Host;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HostAddressBookTest {
    private static final List<Host> THREE = List.of(host(1, "a:1"), host(2, "b:1"), host(3, "c:1"));

    @Test
    void aTunnelIsPreferredWhileItReachesItsHost() {
        HostAddressBook book = new HostAddressBook(List.of("a:1", "tunnel:2"));
        refresh(book, Map.of("a:1", 1L, "tunnel:2", 2L), THREE);
        assertEquals(List.of("a:1", "tunnel:2", "c:1"), inUse(book));
        assertEquals(1, book.positionOf(2));

        refresh(book, Map.of("a:1", 1L), THREE);
        assertEquals("b:1", book.addresses().get(book.positionOf(2)));

        refresh(book, Map.of("tunnel:2", 2L), THREE);
        assertEquals(List.of("a:1", "tunnel:2", "c:1"), inUse(book));
    }

    @Test
    void noLearnedAddressIsUsedBeforeAllGivenOnesHaveBeenAsked() {
        HostAddressBook book = new HostAddressBook(List.of("a:1", "tunnel:2"));
        assertEquals(List.of(0, 1), book.beginRefresh());
        book.onAnswer(0, 0, 1, THREE);
        assertEquals(List.of("a:1", "tunnel:2"), inUse(book));
    }

    @Test
    void onlyAHostWithAMajorityRemovesAddressesAndPositionsAreReused() {
        HostAddressBook book = new HostAddressBook(List.of("a:1"));
        refresh(book, Map.of("a:1", 1L), THREE);
        refresh(book, Map.of("a:1", 1L), List.of(host(1, "a:1"), new Host(2, "old:1", true, false)));
        assertEquals(List.of("a:1", "b:1", "c:1"), inUse(book));

        refresh(book, Map.of("b:1", 2L), List.of(host(2, "b:1"), host(4, "d:1")));
        assertEquals(List.of("a:1", "b:1", "d:1"), book.addresses());
    }

    @Test
    void hostsWithoutAListLeaveTheGivenAddressesAndAreAskedLessAndLess() {
        HostAddressBook book = new HostAddressBook(List.of("a:1", "b:1"));
        IntStream.range(0, 10).forEach(round -> refresh(book, Map.of(), List.of()));
        assertEquals(List.of("a:1", "b:1"), inUse(book));
        assertEquals(30_000_000_000L, book.nextDeadlineNanos());
        book.onDoubt();
        assertEquals(250_000_000L, book.nextDeadlineNanos());
    }

    @Test
    void aQueryThatAllMembersHoldGoesToANewOne() {
        ClientCore core = new ClientCore(1, 100);
        core.query(0, new byte[0], false, 1_000);
        core.takeEffects();
        core.onTime(100);
        assertTrue(core.takeEffects().isEmpty());

        core.onMembers(150, 3, BitSet.valueOf(new long[] {0b010}));
        core.onTime(150);
        assertEquals(2, ((ClientEffect.Send) core.takeEffects().get(0)).member());
    }

    private static Host host(long nodeId, String address) {
        return new Host(nodeId, address, true, true);
    }

    private static void refresh(HostAddressBook book, Map<String, Long> answering, List<Host> hosts) {
        List<String> addresses = book.addresses();
        for (int position : book.beginRefresh()) {
            long nodeId = answering.getOrDefault(addresses.get(position), 0L);
            book.onAnswer(0, position, nodeId, nodeId == 0 ? List.of() : hosts);
        }
    }

    private static List<String> inUse(HostAddressBook book) {
        return IntStream.range(0, book.addresses().size())
                .filter(it -> !book.unused().get(it))
                .mapToObj(book.addresses()::get)
                .toList();
    }
}

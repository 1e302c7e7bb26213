package dev.seaworthy.cli.node;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.storage.remedy.Remedy;
import dev.seaworthy.storage.repair.IntactCopy;
import dev.seaworthy.storage.repair.Salvage;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** What is intact in a damaged directory, and how to get it served again. */
record SalvageReport(SortedMap<Long, IntactCopy> copies, Remedy remedy) {
    private static final long MEMBER = -1;

    /** @param groupId the only group to look at; null for all */
    static SalvageReport of(Path directory, Long groupId) {
        try (Salvage salvage = Salvage.ofStopped(directory)) {
            SortedMap<Long, IntactCopy> copies = new TreeMap<>();
            if (salvage.isOfHost()) {
                (groupId == null ? salvage.groupIds() : List.of(groupId))
                        .forEach(id -> copies.put(id, salvage.ofGroup(id)));
            } else {
                copies.put(MEMBER, salvage.ofMember());
            }
            return new SalvageReport(copies, salvage.remedy());
        }
    }

    void print(PrintWriter out) {
        copies.forEach((groupId, copy) ->
                out.println("  intact" + (groupId == MEMBER ? "" : " of group " + groupId) + ": " + copy.describe()));
        out.println("  " + remedy.text() + ".");
    }

    void addTo(ObjectNode json) {
        ArrayNode intact = json.put("remedy", remedy.text()).putArray("intact");
        copies.forEach((groupId, copy) -> intact.addObject()
                .put("group", groupId == MEMBER ? null : groupId)
                .put("snapshotIndex", copy.log().base().index())
                .put("term", copy.log().last().term())
                .put("index", copy.log().last().index())
                .put("database", copy.database().map(Path::toString).orElse(null)));
    }
}

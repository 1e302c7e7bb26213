package dev.seaworthy.cli.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release")
class CostProfileTest {
    private static final String[] RUN = {"sim.ScenarioRun.step", "sim.ScenarioRun.run", "sim.campaign.Campaign.work"};

    @Test
    void callsMadeByAnOracleAreAttributedToIt() {
        assertPart("VoteOracle", "sim.oracle.VoteOracle.durable", "sim.oracle.Oracles.onDurable", "sim.NodeStorage.a");
        assertPart("LogOracle", "sim.oracle.EntryTree.at", "sim.oracle.LogOracle.appended", "engine.host.Replica.run");
        assertPart("LogOracle", "engine.core.EntryId.equals", "sim.oracle.LogOracle$1.run", "sim.oracle.Oracles.a");
        assertPart(
                CostProfile.SHARED,
                "sim.oracle.ghost.GhostState.logs",
                "sim.oracle.Oracles.onSent",
                "engine.host.Replica.run");
    }

    @Test
    void otherSamplesAreAttributedToTheInnermostModule() {
        assertPart("engine", "engine.core.RaftCore.onTimer", "engine.host.Replica.run", "sim.SimNode.run");
        assertPart("storage", "storage.DurableLogStore.write", "engine.host.Replica.run", "sim.SimNode.run");
        assertPart("the simulated world", "sim.kernel.EventQueue.next");
        assertPart(
                CostProfile.LINEARIZABILITY, "checker.WitnessCheck.verify", "sim.client.HistoryRecorder.checkHistory");
        assertPart("the simulated world", "sim.client.HistoryRecorder.invoked");
    }

    @Test
    void otherThreadsAreNotAttributedToARun() {
        assertNull(CostProfile.part(stack("sim.campaign.Campaign.run", "cli.SimCommand.call")));
        assertNull(CostProfile.part(new StackTraceElement[0]));
    }

    @Tag("slow")
    @Test
    void theCommandPrintsShares() {
        String out =
                Shell.run("sim", "--seeds", "1..10", "--profile-cost").expect(0).out();
        assertTrue(out.contains("Share of the time, from "), out);
        assertTrue(out.contains(" %  all oracles together"), out);
    }

    private static void assertPart(String part, String... frames) {
        String[] all = Arrays.copyOf(frames, frames.length + RUN.length);
        System.arraycopy(RUN, 0, all, frames.length, RUN.length);
        StackTraceElement[] ours = stack(all);
        assertEquals(part, CostProfile.part(ours));
        // Time spent in the JDK is attributed to its caller.
        StackTraceElement[] deeper = new StackTraceElement[ours.length + 1];
        deeper[0] = new StackTraceElement("java.util.TreeMap", "get", "TreeMap.java", 1);
        System.arraycopy(ours, 0, deeper, 1, ours.length);
        assertEquals(part, CostProfile.part(deeper));
    }

    private static StackTraceElement[] stack(String... frames) {
        return Arrays.stream(frames)
                .map(frame -> {
                    int dot = frame.lastIndexOf('.');
                    String type = "dev.seaworthy." + frame.substring(0, dot);
                    return new StackTraceElement(type, frame.substring(dot + 1), "Any.java", 1);
                })
                .toArray(StackTraceElement[]::new);
    }
}

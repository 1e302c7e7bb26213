package dev.seaworthy.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.sim.campaign.CampaignResult;
import dev.seaworthy.sim.oracle.ghost.Check;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An exemption that grows, or a generator that changes, must not silence a check unnoticed. */
@Tag("slow")
class CaseFloorsTest {
    private static final int SEEDS = 200;

    /** How many of its cases a check must judge. */
    private static int floorPercent(Check check) {
        return switch (check) {
            case CALL_SUCCEEDS -> 34;
            case LEADER_ELECTED -> 46;
            case REPLICATION_PROGRESSES -> 37;
            case HEALTH_IS_TRUE -> 44;
            case DIVERGENCE_IS_REPORTED -> 15;
            case DISK_IS_BOUNDED -> 40;
            case UNKNOWN_IS_EXPLAINED -> 15;
            case ACCESS_DENIED_RIGHTLY -> 2;
            case LEASE_LASTS -> 85;
            case LEASE_EXPIRES -> 70;
            case LOCK_HANDED_OVER -> 20;
            case TIMER_FIRES -> 55;
            case QUOTA_ENFORCED -> 100;
            case RESTART_KEEPS_QUORUM -> 55;
            case MOVE_ENDS -> 2;
            case SPACE_CAN_BE_FREED -> 40;
            default -> 1;
        };
    }

    @Test
    void everyCheckJudgesItsShareOfTheDefaultMixture() {
        CampaignResult result = CampaignResult.sum(SharedCampaign.runs()
                .limit(SEEDS)
                .map(run -> CampaignResult.ofOne(run.result(), 0))
                .toList());
        assertEquals(List.of(), result.findings());
        SortedMap<String, Long> cases = result.totals().cases();
        List<String> tooFew = new ArrayList<>();
        for (Check check : Check.values()) {
            long judged = cases.getOrDefault(check.words(), 0L);
            long all = cases.entrySet().stream()
                    .filter(it -> it.getKey().startsWith(check.words()))
                    .mapToLong(Map.Entry::getValue)
                    .sum();
            if (judged == 0 || 100 * judged < floorPercent(check) * all) {
                tooFew.add(check + " " + judged + "/" + all);
            }
        }
        assertEquals(List.of(), tooFew);
    }
}

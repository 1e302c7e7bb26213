package dev.seaworthy.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.sim.campaign.CampaignResult;
import dev.seaworthy.sim.campaign.RaftSimulator;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.scenario.CanaryScenarios;
import dev.seaworthy.sim.scenario.Portfolio;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.world.CaseCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An exemption that grows, or a generator that changes, must not silence a check unnoticed. */
@Tag("slow")
class CaseFloorsTest {
    private static final int SEEDS = 200;

    /** The default mixture has each pair of faults three times in so many seeds. */
    private static final int CANARY_SEED_MAX = 7 * 780;

    private static final List<Check> UNDER_EVERY_FAULT = List.of(
            Check.LEADER_ELECTED,
            Check.MEMBER_CATCHES_UP,
            Check.REPLICATION_PROGRESSES,
            Check.HEALTH_IS_TRUE,
            Check.DISK_IS_BOUNDED,
            Check.UNKNOWN_IS_EXPLAINED,
            Check.LEASE_LASTS,
            Check.LEASE_EXPIRES,
            Check.LOCK_HANDED_OVER,
            Check.TIMER_FIRES);
    private static final List<Cause> LIMITS = List.of(
            Cause.TOO_MANY_REQUESTS,
            Cause.NO_SPACE,
            Cause.REQUEST_TOO_LARGE,
            Cause.REPLY_TOO_LARGE,
            Cause.TTL_TOO_LARGE,
            Cause.PASSWORD_TOO_LONG,
            Cause.TOO_MANY_LEARNERS,
            Cause.EVENTS_DISCARDED);

    private static final List<String> NOT_OF_CLIENTS = List.of("Admit");

    /** Streams are judged when they open. */
    private static final List<String> FOR_ANYONE = List.of("Authenticate", "GetAuthStatus", "Join", "OpenStream");

    private static final List<String> FOR_SOME_USERS =
            List.of(("Acquire Add Alarm Capture Change ChangePassword CheckRoot CompactAt GetLeader GetRole GetUser"
                            + " KeepAlive ListLeases ListRoles ListUsers MoveLeader Promote Query Read Rebind Remove"
                            + " Renew Revoke TakeSnapshot TimeToLive Update Write")
                    .split(" "));

    /** How many of its cases a check must judge. */
    private static int floorPercent(Check check) {
        return switch (check) {
            case CALL_SUCCEEDS -> 34;
            case LEADER_ELECTED -> 70;
            case REPLICATION_PROGRESSES -> 65;
            case HEALTH_IS_TRUE -> 44;
            case DIVERGENCE_IS_REPORTED -> 15;
            case DISK_IS_BOUNDED -> 75;
            case UNKNOWN_IS_EXPLAINED -> 25;
            case ACCESS_DENIED_RIGHTLY -> 8;
            case LEASE_LASTS -> 85;
            case LEASE_EXPIRES -> 70;
            case LOCK_HANDED_OVER -> 12;
            case TIMER_FIRES -> 70;
            case QUOTA_ENFORCED, REJECTION_IS_TRUE, ACCESS_GRANTED_RIGHTLY -> 100;
            case RESTART_KEEPS_QUORUM -> 55;
            case MOVE_ENDS -> 5;
            case HOSTS_ARE_BALANCED -> 75;
            case SPACE_CAN_BE_FREED -> 40;
            case MEMBER_CATCHES_UP -> 55;
            case OUTCOME_IS_REPORTED -> 100;
            case MEMBER_IS_RECORDED -> 45;
            case VERSION_RISES -> 35;
            case PRIORITY_IS_FOLLOWED -> 5;
            case LATENCY_IS_LOW -> 33;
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

    @Tag("release")
    @Test
    void canariesJudgeEveryPromiseUnderEveryLastingFault() {
        RaftSimulator simulator = new RaftSimulator();
        List<String> empty = requiredCells();
        for (long seed = 5; seed <= CANARY_SEED_MAX && !empty.isEmpty(); seed += 5) {
            Scenario scenario = simulator.scenario(seed, Portfolio.DEFAULT);
            if (scenario.hosts() != null) {
                continue;
            }
            RunResult run = simulator.run(scenario, null);
            assertEquals(Optional.empty(), run.violation(), "seed " + seed);
            empty.removeAll(run.cases().keySet());
        }
        SharedCampaign.runs()
                .limit(SEEDS)
                .forEach(run -> empty.removeAll(run.result().cases().keySet()));

        assertEquals(List.of(), empty);
    }

    private static List<String> requiredCells() {
        List<String> faults = CanaryScenarios.KINDS.stream()
                .map(it -> it.name().toLowerCase(Locale.ROOT))
                .toList();
        List<String> forms = formsOf(Request.class)
                .filter(it -> !NOT_OF_CLIENTS.contains(it))
                .toList();
        List<String> cells = new ArrayList<>();
        for (String fault : faults) {
            forms.forEach(form -> cells.add(CaseCounts.cell(Check.CALL_SUCCEEDS, form, fault)));
            UNDER_EVERY_FAULT.forEach(check -> cells.add(CaseCounts.cell(check, "", fault)));
            faults.subList(faults.indexOf(fault), faults.size())
                    .forEach(other -> cells.add(CaseCounts.cell(Check.CALL_SUCCEEDS, "", fault, other)));
        }
        forms.stream()
                .filter(it -> !FOR_ANYONE.contains(it))
                .forEach(form -> cells.add(CaseCounts.cell(Check.ACCESS_GRANTED_RIGHTLY, form)));
        FOR_SOME_USERS.forEach(form -> cells.add(CaseCounts.cell(Check.ACCESS_DENIED_RIGHTLY, form)));
        LIMITS.forEach(cause -> cells.add(CaseCounts.cell(Check.REJECTION_IS_TRUE, cause.name())));
        return cells;
    }

    private static Stream<String> formsOf(Class<?> type) {
        return type.isInterface()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(CaseFloorsTest::formsOf)
                : Stream.of(type.getSimpleName());
    }
}

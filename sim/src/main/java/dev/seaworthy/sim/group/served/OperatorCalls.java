package dev.seaworthy.sim.group.served;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.group.GroupStatus;
import dev.seaworthy.engine.group.HostHealth;
import dev.seaworthy.retry.RequestOutcome;
import dev.seaworthy.retry.RetryPolicy;
import dev.seaworthy.server.group.CatalogCalls;
import dev.seaworthy.server.group.CatalogCalls.Placements;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.sim.kernel.DrawSequence;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The operator's calls that read, and those that change the hosts or a leader. Each is made by a client of its own, as
 * a command is. Each answer is checked when the host gives it.
 */
public record OperatorCalls(ClientNetwork network) {
    private static final long CATALOG = GroupCatalog.GROUP_ID;
    private static final int DEADLINE_TIMEOUTS = 2;

    /** Returns what is wrong with an answer; empty if nothing is. */
    private interface Check<T> {
        Optional<String> of(T value, CatalogHistory.Period period, int node);
    }

    /** Makes one of the calls that only read. The group may be the catalog, or may not exist. */
    public void inspect(long groupId, int via, DrawSequence draws) {
        switch (draws.below(7)) {
            case 0 -> read(CATALOG, via, listCall(draws.between(0, groupId), 1 + draws.below(4)));
            case 1 -> read(CATALOG, via, placementCall(Math.max(1, groupId)));
            case 2, 3 -> listHosts(via);
            case 4 -> {
                HostCall.Start<HostHealth> start =
                        (port, done) -> port.core().replicas().hostStatus(done);
                read(CATALOG, via, new HostCall<>(CATALOG, false, "the host's status", start));
            }
            case 5 -> read(groupId, via, statusCall(groupId));
            default -> read(groupId, via, leaderStatusCall(groupId));
        }
    }

    private HostCall<GroupStatus> statusCall(long groupId) {
        return checked(
                groupId,
                "the status",
                (port, done) -> port.core().replicas().status(groupId, done),
                (status, period, node) -> unless(
                        status.state() != GroupStatus.State.UNKNOWN && status.state() != GroupStatus.State.DELETED,
                        "STATUS_OF_MISSING_GROUP"));
    }

    private HostCall<GroupStatus> leaderStatusCall(long groupId) {
        return checked(
                groupId,
                "the leader's status",
                (port, done) -> port.core().replicas().leaderStatus(groupId, done),
                (status, period, node) -> unless(status.replica().leaderId() == node, "STATUS_OF_FOLLOWER"));
    }

    /** Lists all groups and hosts. The listener gets nothing if the call fails. */
    public void listAll(int via, Consumer<Optional<Placements>> listener) {
        call(
                CATALOG,
                via,
                mustSucceed(CATALOG, listCall(CATALOG, CatalogCalls.PAGE_MAX)),
                RetryPolicy.READ,
                outcome -> listener.accept(
                        outcome instanceof RequestOutcome.Returned returned
                                ? Optional.of((Placements) returned.value())
                                : Optional.empty()));
    }

    private HostCall<Placements> listCall(long afterGroupId, int limit) {
        return checked(
                CATALOG,
                "a list of groups",
                (port, done) -> port.core().catalog().list(afterGroupId, limit, done),
                isPageOf(it -> it.groupId() > afterGroupId, limit));
    }

    private HostCall<Placements> placementCall(long groupId) {
        return checked(
                groupId,
                "the placement",
                (port, done) -> port.core().catalog().placement(groupId, done),
                isPageOf(it -> it.groupId() == groupId, Integer.MAX_VALUE));
    }

    private static Check<Placements> isPageOf(Predicate<GroupPlacement> wanted, int limit) {
        UnaryOperator<List<GroupPlacement>> select =
                all -> all.stream().filter(wanted).limit(limit).toList();
        return (page, period, node) -> unless(
                        period.hadGroups(all -> select.apply(all).equals(page.groups())), "GROUPS_NOT_CURRENT")
                .or(() -> checkHosts(page.hosts(), period));
    }

    /** Lists the hosts. */
    public void listHosts(int via) {
        HostCall.Start<Configuration> start =
                (port, done) -> port.core().hosts().list(done);
        read(
                CATALOG,
                via,
                checked(CATALOG, "a list of hosts", start, (hosts, period, node) -> checkHosts(hosts, period)));
    }

    private static Optional<String> checkHosts(Configuration hosts, CatalogHistory.Period period) {
        return unless(period.hadHosts(hosts::equals), "HOSTS_NOT_CURRENT");
    }

    /**
     * Adds, promotes or removes a host.
     *
     * @param effect what must be true of the hosts after a success
     */
    public void changeHosts(
            String name,
            int via,
            HostCall.Start<Configuration> start,
            Predicate<Configuration> effect,
            Runnable ended) {
        HostCall<Configuration> call = checked(
                CATALOG,
                name,
                start,
                (hosts, period, node) ->
                        checkHosts(hosts, period).or(() -> unless(effect.test(hosts), "HOSTS_NOT_CHANGED")));
        call(
                CATALOG,
                via,
                new HostCall<>(CATALOG, true, name, call.start()),
                RetryPolicy.WRITE,
                outcome -> ended.run());
    }

    /** Makes a call to a group that may be repeated, such as a transfer. */
    public void repeatable(int via, HostCall<?> call) {
        call(call.groupId(), via, call, RetryPolicy.IDEMPOTENT_WRITE, outcome -> {});
    }

    private <T> void read(long loopId, int via, HostCall<T> call) {
        call(loopId, via, mustSucceed(loopId, call), RetryPolicy.READ, outcome -> {});
    }

    /** The same call, which has no reason to fail at a host that serves this group. */
    public <T> HostCall<T> mustSucceed(long groupId, HostCall<T> call) {
        return new HostCall<>(call.groupId(), call.writes(), call.name(), (port, done) -> {
            AdminOracle oracle = new AdminOracle(network, port.node(), call.name());
            call.start().at(port, done.andThen(reply -> oracle.check(reply, groupId, message -> false)));
        });
    }

    private void call(long loopId, int via, HostCall<?> call, RetryPolicy policy, Consumer<RequestOutcome> ended) {
        long deadlineNanos = network.world.now() + DEADLINE_TIMEOUTS * network.world.timeoutNanos();
        new SimGroupClient(network, via).call(loopId, call, policy, new SimGroupClient.Caller(deadlineNanos, ended));
    }

    private <T> HostCall<T> checked(long groupId, String name, HostCall.Start<T> start, Check<T> check) {
        return new HostCall<>(groupId, false, name, (port, done) -> {
            network.cluster.onActivity(CATALOG);
            CatalogHistory.Period period = network.catalog().begin();
            start.at(port, reply -> {
                network.cluster.onActivity(CATALOG);
                if (reply instanceof GroupReply.Done<T> answer) {
                    check.of(answer.value(), period, port.node())
                            .ifPresent(code -> port.report(
                                    code,
                                    " answers the call for ",
                                    name,
                                    " with ",
                                    answer.value(),
                                    ", which was not true at any time during the call"));
                }
                done.accept(reply);
            });
        });
    }

    private static Optional<String> unless(boolean holds, String code) {
        return holds ? Optional.empty() : Optional.of(code);
    }
}

package dev.seaworthy.cli.service;

import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.client.GroupClient;
import dev.seaworthy.client.InProcessClient;
import dev.seaworthy.client.KeyRouter;
import dev.seaworthy.client.StateMachineClient;
import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.service.application.JsonAnswer;
import dev.seaworthy.service.application.JsonCaller;
import dev.seaworthy.typed.codec.Fields;
import dev.seaworthy.typed.codec.Json;
import dev.seaworthy.typed.runtime.ShardedCaller;
import dev.seaworthy.typed.runtime.StateInspector;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** A service in a running cluster. Its methods throw {@link ServiceFailure}. */
final class RunningService implements ServiceReading {
    private static final int GROUPS_PER_PAGE = 256;

    private final StateMachineHandle handle;
    private final JsonCaller caller;
    private final Runnable close;

    /** Null for members. */
    private final GroupClient hosts;

    RunningService(ClientOptions options, OptionalLong group) {
        if (group.isPresent()) {
            hosts = InProcessClient.ofHosts(options.connectToHosts(), options.timeout());
            handle = hosts.group(group.getAsLong());
            close = () -> InProcessClient.shutdown(hosts);
        } else {
            StateMachineClient members = new InProcessClient(options.connect(), options.timeout()).stateMachine();
            hosts = null;
            handle = members;
            close = members::close;
        }
        caller = new JsonCaller(handle, null, Map.of());
    }

    private RunningService(GroupClient hosts, long groupId) {
        this.hosts = hosts;
        handle = hosts.group(groupId);
        caller = new JsonCaller(handle, null, Map.of());
        close = () -> {};
    }

    /** The service in another group of the same hosts. It shares this one's connections. */
    RunningService inGroup(long groupId) {
        return new RunningService(hosts, groupId);
    }

    /** The number of groups among which the service is divided by key; 0 if that is not recorded. For group 1. */
    int groups() {
        return groupsIn(describe());
    }

    static int groupsIn(Json description) {
        return new Fields("the description", description)
                .find("shard")
                .map(it -> new Fields("the shard", it).get("groups", Integer.class))
                .orElse(0);
    }

    /** All groups of the cluster. */
    List<Long> groupIds() {
        List<Long> ids = new ArrayList<>();
        for (int size = -1; size < ids.size(); ) {
            size = ids.size();
            ServiceFailure.await(hosts.groups(ids.isEmpty() ? 0 : ids.getLast(), GROUPS_PER_PAGE))
                    .forEach(it -> ids.add(it.groupId()));
        }
        return ids;
    }

    /** Fails if the service has another number of groups. */
    void check(KeyRouter router) {
        var _ = ServiceFailure.await(new ShardedCaller(router, hosts::group).check());
    }

    /** The same, and records the number in this group 1, which cannot be undone. */
    void confirm(KeyRouter router) {
        if (groups() != router.groups()) {
            var _ = ServiceFailure.await(new ShardedCaller(router, hosts::group).confirm());
        }
    }

    /** The same in all groups. */
    void assignAll(KeyRouter router) {
        var _ = ServiceFailure.await(new ShardedCaller(router, hosts::group).assignAll());
    }

    StateMachineHandle handle() {
        return handle;
    }

    /** Calls a method of either kind. The arguments are those of {@link Json#of}. */
    Json call(String method, String key, List<?> arguments) {
        return resultOf(caller.call(method, Json.of(arguments).text(), key));
    }

    Json query(String method, Object... arguments) {
        return resultOf(caller.query(method, Json.of(List.of(arguments)).text()));
    }

    /** Executes a command when the cluster has this version. */
    void execute(int version, String method, Object... arguments) {
        resultOf(caller.execute(method, Json.of(List.of(arguments)).text(), null, version));
    }

    Json resultOf(CompletableFuture<JsonAnswer> call) {
        return ServiceFailure.resultOf(call, hosts != null);
    }

    @Override
    public Json describe() {
        return query("$describe");
    }

    @Override
    public StateInspector.Page scan(Json request) {
        Fields page = new Fields("the page", query("$scan", request));
        return new StateInspector.Page(
                page.get("items").elements("the items"),
                page.find("next", String.class).orElse(null));
    }

    @Override
    public List<Json> calls(long after, boolean onlyFailed) {
        return query("$calls", after, onlyFailed).elements("the calls");
    }

    @Override
    public void close() {
        close.run();
    }
}

package dev.seaworthy.server.repair;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Executes the built-in commands of typed services, in many groups at once. */
public interface ServiceCommands {
    /** Stands for the reply of a group that runs another kind of state machine, and has not got the command. */
    String NO_SERVICE = "";

    /** For groups that all do. */
    ServiceCommands NONE = (groupIds, _) ->
            groupIds.stream().collect(Collectors.toMap(id -> id, _ -> NO_SERVICE, (one, _) -> one, TreeMap::new));

    /** Blocks, and returns the replies by group. A group that has not answered in time is absent. */
    Map<Long, String> execute(Collection<Long> groupIds, String request);
}

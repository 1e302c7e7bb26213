package dev.seaworthy.cli;

import dev.seaworthy.cli.client.AuthCommand;
import dev.seaworthy.cli.client.DeleteCommand;
import dev.seaworthy.cli.client.ElectCommand;
import dev.seaworthy.cli.client.GetCommand;
import dev.seaworthy.cli.client.GroupCommand;
import dev.seaworthy.cli.client.HostsCommand;
import dev.seaworthy.cli.client.ImportCommand;
import dev.seaworthy.cli.client.LeaseCommand;
import dev.seaworthy.cli.client.LockCommand;
import dev.seaworthy.cli.client.MemberCommand;
import dev.seaworthy.cli.client.PutCommand;
import dev.seaworthy.cli.client.RoleCommand;
import dev.seaworthy.cli.client.SnapshotCommand;
import dev.seaworthy.cli.client.StatusCommand;
import dev.seaworthy.cli.client.TransferCommand;
import dev.seaworthy.cli.client.TxnCommand;
import dev.seaworthy.cli.client.UserCommand;
import dev.seaworthy.cli.client.WatchCommand;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.cli.node.ClusterCommand;
import dev.seaworthy.cli.node.InitCommand;
import dev.seaworthy.cli.node.NodeCommand;
import dev.seaworthy.cli.node.OptionsCommand;
import dev.seaworthy.cli.node.RecoverCommand;
import dev.seaworthy.cli.node.StorageCommand;
import dev.seaworthy.cli.service.ServiceCommand;
import java.util.List;

/** The subcommands that run and use a cluster, by name, so that a start builds only the one that it needs. */
final class OperatorCommands {
    /** In the order of the help. */
    static final List<String> NAMES = List.of(("cluster init node put get delete txn watch lease lock elect auth user"
                    + " role status member transfer group host service snapshot import recover storage options")
            .split(" "));

    private OperatorCommands() {}

    /** @param name one of {@link #NAMES} */
    static Object create(String name, CommandContext context) {
        return switch (name) {
            case "cluster" -> new ClusterCommand();
            case "init" -> new InitCommand();
            case NodeCommand.NAME -> new NodeCommand();
            case "put" -> new PutCommand();
            case "get" -> new GetCommand();
            case "delete" -> new DeleteCommand();
            case "txn" -> new TxnCommand();
            case "watch" -> new WatchCommand();
            case "lease" -> new LeaseCommand();
            case "lock" -> new LockCommand();
            case "elect" -> new ElectCommand();
            case "auth" -> new AuthCommand();
            case "user" -> new UserCommand();
            case "role" -> new RoleCommand();
            case "status" -> new StatusCommand();
            case "member" -> new MemberCommand();
            case "transfer" -> new TransferCommand();
            case "group" -> new GroupCommand();
            case "host" -> new HostsCommand();
            case "service" -> new ServiceCommand(context);
            case "snapshot" -> new SnapshotCommand(context);
            case "import" -> new ImportCommand(context);
            case "recover" -> new RecoverCommand(context);
            case "storage" -> new StorageCommand(context);
            case "options" -> new OptionsCommand();
            default -> throw new IllegalArgumentException("no command " + name);
        };
    }
}

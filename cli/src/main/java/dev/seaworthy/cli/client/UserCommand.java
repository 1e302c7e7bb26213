package dev.seaworthy.cli.client;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.Terminals;
import dev.seaworthy.etcd.AuthGrpc;
import dev.seaworthy.etcd.AuthUserAddRequest;
import dev.seaworthy.etcd.AuthUserChangePasswordRequest;
import dev.seaworthy.etcd.AuthUserDeleteRequest;
import dev.seaworthy.etcd.AuthUserGetRequest;
import dev.seaworthy.etcd.AuthUserGrantRoleRequest;
import dev.seaworthy.etcd.AuthUserListRequest;
import dev.seaworthy.etcd.AuthUserRevokeRoleRequest;
import dev.seaworthy.etcd.authpb.UserAddOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code seaworthy user}: manages users. */
@Command(
        name = "user",
        description =
                "Add, change and remove users. They matter while authentication is enabled: see 'seaworthy auth'.",
        footer = ClientOptions.EXIT_CODES)
public final class UserCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(), "expected add, passwd, delete, grant-role, revoke-role, show or list");
    }

    @Command(
            name = "add",
            mixinStandardHelpOptions = true,
            description = "Add a user. The password is read from the terminal, or is the first line of the input.")
    int add(
            @Parameters(paramLabel = "NAME", description = "The user.") String name,
            @Option(
                            names = "--no-password",
                            description = "A user who is known by a certificate only, whose common name is NAME.")
                    boolean noPassword,
            @Mixin ClientOptions options) {
        AuthUserAddRequest request = AuthUserAddRequest.newBuilder()
                .setName(name)
                .setPassword(noPassword ? "" : password())
                .setOptions(UserAddOptions.newBuilder().setNoPassword(noPassword))
                .build();
        return AuthCommand.change(options, AuthGrpc.getUserAddMethod(), request);
    }

    @Command(
            name = "passwd",
            mixinStandardHelpOptions = true,
            description = "Change a password, which is read like that of 'user add'. Ends the user's tokens.")
    int passwd(@Parameters(paramLabel = "NAME", description = "The user.") String name, @Mixin ClientOptions options) {
        AuthUserChangePasswordRequest request = AuthUserChangePasswordRequest.newBuilder()
                .setName(name)
                .setPassword(password())
                .build();
        return AuthCommand.change(options, AuthGrpc.getUserChangePasswordMethod(), request);
    }

    private static String password() {
        Optional<String> typed = Terminals.password("Password: ");
        if (typed.isPresent() && !typed.equals(Terminals.password("Once more: "))) {
            throw new BadInputException("the passwords differ");
        }
        String password = typed.orElseGet(UserCommand::firstLine);
        if (password == null || password.isEmpty()) {
            throw new BadInputException("a password is expected, as the first line of the input");
        }
        return password;
    }

    private static String firstLine() {
        try {
            return new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
        } catch (IOException e) {
            throw new BadInputException("cannot read the password: " + e.getMessage(), e);
        }
    }

    @Command(name = "delete", mixinStandardHelpOptions = true, description = "Remove a user.")
    int delete(@Parameters(paramLabel = "NAME", description = "The user.") String name, @Mixin ClientOptions options) {
        AuthUserDeleteRequest request =
                AuthUserDeleteRequest.newBuilder().setName(name).build();
        return AuthCommand.change(options, AuthGrpc.getUserDeleteMethod(), request);
    }

    @Command(name = "grant-role", mixinStandardHelpOptions = true, description = "Give a user a role.")
    int grantRole(
            @Parameters(paramLabel = "NAME", description = "The user.") String name,
            @Parameters(paramLabel = "ROLE", description = "The role; root permits everything.") String role,
            @Mixin ClientOptions options) {
        AuthUserGrantRoleRequest request = AuthUserGrantRoleRequest.newBuilder()
                .setUser(name)
                .setRole(role)
                .build();
        return AuthCommand.change(options, AuthGrpc.getUserGrantRoleMethod(), request);
    }

    @Command(name = "revoke-role", mixinStandardHelpOptions = true, description = "Take a role from a user.")
    int revokeRole(
            @Parameters(paramLabel = "NAME", description = "The user.") String name,
            @Parameters(paramLabel = "ROLE", description = "The role.") String role,
            @Mixin ClientOptions options) {
        AuthUserRevokeRoleRequest request = AuthUserRevokeRoleRequest.newBuilder()
                .setName(name)
                .setRole(role)
                .build();
        return AuthCommand.change(options, AuthGrpc.getUserRevokeRoleMethod(), request);
    }

    @Command(name = "show", mixinStandardHelpOptions = true, description = "Print the roles of a user.")
    int show(@Parameters(paramLabel = "NAME", description = "The user.") String name, @Mixin ClientOptions options) {
        AuthUserGetRequest request =
                AuthUserGetRequest.newBuilder().setName(name).build();
        return options.perform(client -> options.printNames(
                "roles",
                client.callIdempotent(AuthGrpc.getUserGetMethod(), request).getRolesList()));
    }

    @Command(name = "list", mixinStandardHelpOptions = true, description = "Print the names of all users.")
    int list(@Mixin ClientOptions options) {
        AuthUserListRequest request = AuthUserListRequest.getDefaultInstance();
        return options.perform(client -> options.printNames(
                "users",
                client.callIdempotent(AuthGrpc.getUserListMethod(), request).getUsersList()));
    }
}

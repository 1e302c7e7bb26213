package dev.seaworthy.torture.workload;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.seaworthy.client.Credentials;
import dev.seaworthy.etcd.AuthEnableRequest;
import dev.seaworthy.etcd.AuthGrpc;
import dev.seaworthy.etcd.AuthRoleAddRequest;
import dev.seaworthy.etcd.AuthUserAddRequest;
import dev.seaworthy.etcd.AuthUserGrantRoleRequest;
import dev.seaworthy.service.remote.KvClient;
import java.util.Base64;

/** The users of a cluster under test. Each has a role of the same name. */
final class Accounts {
    static final Credentials ROOT = new Credentials("root", "torture");
    /** Has no permission except those that {@link UserWorkload} grants for a moment. */
    static final Credentials TENANT = new Credentials("tenant", "torture");

    /** The password's bcrypt hash at the lowest cost, so that logins do not dominate the load. */
    private static final String HASH = "$2a$04$hkfUNgm80yAWgkpYi.KLF.DNF57PpuEOulnkgxyPNnMnx6LLkgxfu";

    private Accounts() {}

    /** Adds the users and enables authentication. */
    static void create(KvClient client) {
        add(client, ROOT.user());
        add(client, TENANT.user());
        client.callMutating(AuthGrpc.getAuthEnableMethod(), AuthEnableRequest.getDefaultInstance());
    }

    private static void add(KvClient client, String name) {
        String hash = Base64.getEncoder().encodeToString(HASH.getBytes(US_ASCII));
        client.callMutating(
                AuthGrpc.getUserAddMethod(),
                AuthUserAddRequest.newBuilder()
                        .setName(name)
                        .setHashedPassword(hash)
                        .build());
        client.callMutating(
                AuthGrpc.getRoleAddMethod(),
                AuthRoleAddRequest.newBuilder().setName(name).build());
        client.callMutating(
                AuthGrpc.getUserGrantRoleMethod(),
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser(name)
                        .setRole(name)
                        .build());
    }
}

package dev.seaworthy.node;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.ReplicaControl;
import dev.seaworthy.node.runtime.Inbox;
import dev.seaworthy.node.transport.Founding;

/** The members that the cluster began with, as this node's disk holds them. */
final class InitialMembership implements Founding {
    private final NodeDisk disk;
    private final Inbox<Replica> inbox;
    private volatile boolean leads;

    InitialMembership(NodeDisk disk, Inbox<Replica> inbox) {
        this.disk = disk;
        this.inbox = inbox;
    }

    void leads(boolean now) {
        leads = now;
    }

    @Override
    public boolean leads() {
        return leads;
    }

    @Override
    public long digest() {
        return disk.directory().founders();
    }

    @Override
    public void learn(long digest) {
        disk.directory().learnFounders(digest);
    }

    @Override
    public void contradicted(String evidence) {
        // Once the loop has ended, there is no service left to end.
        boolean _ = inbox.add(replica -> replica.splitBrain(evidence));
    }

    @Override
    public void onClone(Member member) {
        boolean _ = inbox.add(replica -> new ReplicaControl(replica).onClone(member));
    }
}

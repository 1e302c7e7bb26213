package dev.seaworthy.node.transport;

import dev.seaworthy.engine.core.Member;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/** Counts the events of a transport since it was opened. Thread-safe. */
final class TransportCounters {
    final LongAdder accepted = new LongAdder();
    final LongAdder refused = new LongAdder();
    final LongAdder hostile = new LongAdder();
    final LongAdder timedOut = new LongAdder();
    final LongAdder crowdedOut = new LongAdder();
    final LongAdder connected = new LongAdder();
    final LongAdder connectFailed = new LongAdder();
    final LongAdder framesSent = new LongAdder();
    final LongAdder bytesSent = new LongAdder();
    final LongAdder framesReceived = new LongAdder();
    final LongAdder bytesReceived = new LongAdder();
    final LongAdder framesDropped = new LongAdder();
    volatile PeerObserver observer = PeerObserver.NONE;

    TransportStatus toStatus(List<Member> inbound, List<TransportStatus.Peer> peers) {
        return new TransportStatus(
                accepted.sum(),
                refused.sum(),
                hostile.sum(),
                timedOut.sum(),
                crowdedOut.sum(),
                connected.sum(),
                connectFailed.sum(),
                framesSent.sum(),
                bytesSent.sum(),
                framesReceived.sum(),
                bytesReceived.sum(),
                framesDropped.sum(),
                inbound,
                peers);
    }
}

package dev.seaworthy.service.watch;

import dev.seaworthy.etcd.WatchCreateRequest;
import dev.seaworthy.etcd.WatchRequest;
import dev.seaworthy.etcd.WatchResponse;
import dev.seaworthy.kv.ComputedList;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.server.watch.WatchCommand;
import dev.seaworthy.server.watch.WatchReply;
import dev.seaworthy.service.protocol.EtcdErrors;
import dev.seaworthy.service.protocol.Headers;
import dev.seaworthy.service.protocol.ToEtcd;
import io.grpc.Status;

/** Translates between etcd's watch messages and those of the watch core. */
final class WatchMessages {
    private static final byte[] FIRST_KEY = {0};

    private WatchMessages() {}

    static WatchCommand command(WatchRequest request) {
        return switch (request.getRequestUnionCase()) {
            case CREATE_REQUEST -> create(request.getCreateRequest());
            case CANCEL_REQUEST ->
                new WatchCommand.Cancel(request.getCancelRequest().getWatchId());
            case PROGRESS_REQUEST -> new WatchCommand.RequestProgress();
            case REQUESTUNION_NOT_SET -> new WatchCommand.Unknown();
        };
    }

    private static WatchCommand create(WatchCreateRequest request) {
        byte[] first = request.getKey().isEmpty() ? FIRST_KEY : request.getKey().toByteArray();
        KeyRange keys = new KeyRange(first, request.getRangeEnd().toByteArray());
        WatchCommand.Options options = new WatchCommand.Options(
                !request.getFiltersList().contains(WatchCreateRequest.FilterType.NOPUT),
                !request.getFiltersList().contains(WatchCreateRequest.FilterType.NODELETE),
                request.getPrevKv(),
                request.getProgressNotify(),
                request.getFragment());
        return new WatchCommand.Create(request.getWatchId(), keys, request.getStartRevision(), options);
    }

    static WatchResponse response(WatchReply reply, Headers headers, EventMessages messages) {
        WatchResponse.Builder response = WatchResponse.newBuilder()
                .setHeader(headers.at(reply.revision()))
                .setWatchId(reply.watchId());
        if (reply instanceof WatchReply.Events batch) {
            batch.events().forEach(event -> response.addEvents(messages.of(event, batch.previous())));
            response.setFragment(batch.fragment());
        } else if (reply instanceof WatchReply.Created) {
            response.setCreated(true);
        } else if (reply instanceof WatchReply.Rejected rejected) {
            response.setCreated(true).setCanceled(true).setCancelReason(text(rejected.reason()));
        } else if (reply instanceof WatchReply.Cancelled) {
            response.setCanceled(true);
        } else if (reply instanceof WatchReply.Compacted compacted) {
            response.setCanceled(true).setCompactRevision(compacted.compactRevision());
        } else if (reply instanceof WatchReply.Denied denied) {
            response.setCanceled(true).setCancelReason(text(denied.reason()));
        }
        // A progress notification consists of the header and the id.
        return response.build();
    }

    static LazyWatchResponse lazyResponse(WatchReply.Events batch, Headers headers) {
        WatchResponse head = WatchResponse.newBuilder()
                .setHeader(headers.at(batch.revision()))
                .setWatchId(batch.watchId())
                .setFragment(batch.fragment())
                .build();
        return new LazyWatchResponse(
                head,
                new ComputedList<>(
                        batch.events().size(), i -> ToEtcd.event(batch.events().get(i), batch.previous())));
    }

    /** etcd's clients compare these texts. */
    private static String text(WatchReply.Reason reason) {
        return switch (reason) {
            case INVALID_TOKEN -> goError("Unauthenticated", EtcdErrors.INVALID_TOKEN);
            case NOT_AUTHENTICATED -> goError("InvalidArgument", EtcdErrors.USER_EMPTY);
            case PERMISSION_DENIED -> goError("PermissionDenied", EtcdErrors.PERMISSION_DENIED);
            case NEGATIVE_REVISION -> EtcdErrors.COMPACTED.getDescription();
            case EMPTY_RANGE -> "mvcc: watcher range is empty";
            case DUPLICATE_ID -> "mvcc: duplicate watch ID provided on the WatchStream";
        };
    }

    private static String goError(String code, Status status) {
        return "rpc error: code = " + code + " desc = " + status.getDescription();
    }
}

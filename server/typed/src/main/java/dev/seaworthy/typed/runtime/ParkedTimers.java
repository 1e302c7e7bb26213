package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.evaluation.CallFailure;
import dev.seaworthy.typed.ParkedTimer;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.codec.Json;
import dev.seaworthy.typed.store.RowCursor;
import dev.seaworthy.typed.store.Rows;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The failed timers of a service, as one transaction sees them. A row of {@link TableFormat#PARKED} is the time of the
 * failure as 64 bits, the method, the failure, and the request.
 */
record ParkedTimers(OpenTransaction tx) implements TimerAdministration {
    private record Row(ParkedTimer timer, byte[] request) {
        static Row decode(String id, byte[] row) {
            DataInputStream in = new DataInputStream(new ByteArrayInputStream(row));
            try {
                Instant failedAt = Instant.ofEpochMilli(in.readLong());
                return new Row(
                        new ParkedTimer(id, Encodable.readString(in), Encodable.readString(in), failedAt),
                        in.readAllBytes());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    void park(CallFailure failure, byte[] request) {
        write(new ParkedTimer(failure.timerId(), failure.method(), failure.description(), tx.now()), request);
    }

    void write(ParkedTimer timer, byte[] request) {
        tx.replace(TableFormat.PARKED, timer.id(), Encodable.toBytes(out -> {
            out.writeLong(timer.failedAt().toEpochMilli());
            Encodable.writeString(out, timer.method());
            Encodable.writeString(out, timer.failure());
            out.write(request);
        }));
    }

    static byte[] requestOf(byte[] stored) {
        return Row.decode("", stored).request();
    }

    static Json itemOf(String id, byte[] stored, boolean showsArguments) {
        Row row = Row.decode(id, stored);
        List<Json> call = Json.ofEncoded(row.request()).elements("a timer");
        return Json.object(
                "timer",
                id,
                "failedAt",
                row.timer().failedAt(),
                "method",
                row.timer().method(),
                "arguments",
                showsArguments && call.size() > 1 ? call.get(1) : null,
                "routedBy",
                showsArguments ? Route.headerKeyOf(call) : null,
                "failure",
                row.timer().failure());
    }

    private void requireAdministrator() {
        if (tx.origin.isRestricted()) {
            throw new RejectedException(Origin.NO_ADMINISTRATOR);
        }
    }

    @Override
    public List<ParkedTimer> $parkedTimers(Optional<String> after) {
        requireAdministrator();
        TableFormat<String, String> table = TableFormat.PARKED;
        byte[] from = after.map(id -> Rows.successor(table.encodeKey(id))).orElse(table.prefix);
        RowCursor rows = tx.rows().scan(from, Rows.endOf(table.prefix), false);
        return Stream.generate(() -> tx.guard.run(() -> tx.guard.control.next(rows)))
                .takeWhile(Objects::nonNull)
                .limit(PAGE_LENGTH)
                .map(it ->
                        Row.decode(table.decodeKey(it.getKey()), it.getValue()).timer())
                .toList();
    }

    @Override
    public boolean $retryTimer(String id) {
        requireAdministrator();
        return tx.guard.run(() -> {
            byte[] row = tx.read(TableFormat.PARKED.encodeKey(id));
            return row != null
                    && tx.schedule(id, Duration.ZERO, Row.decode(id, row).request());
        });
    }
}

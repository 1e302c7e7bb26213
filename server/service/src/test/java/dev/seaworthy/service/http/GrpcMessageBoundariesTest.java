package dev.seaworthy.service.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;

class GrpcMessageBoundariesTest {
    private final GrpcMessageBoundaries boundaries = new GrpcMessageBoundaries();

    @Test
    void endsAreFoundWhereverFramesDivideTheMessages() {
        assertEquals(-1, next(new byte[] {1, 0, 0}));
        assertEquals(-1, next(new byte[] {1, (byte) 0x80}));
        assertEquals(-1, next(new byte[0x17F]));
        assertEquals(2, next(new byte[] {9, 0, 0, 0, 0, 1, 9, 0, 0}));
        assertEquals(0, next(new byte[3]));
    }

    private int next(byte[] frame) {
        return boundaries.bytesAfterLastEnd(Unpooled.wrappedBuffer(frame));
    }
}

package dev.seaworthy.sim.disk;

import dev.seaworthy.storage.BlobMedium;
import dev.seaworthy.storage.BlobStore;
import dev.seaworthy.storage.BlobStoreContract;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Checks that the simulated blobs fulfill the same contract as files. */
class SimStoreContractTest {
    /** Simulated blobs as a medium. */
    private record Blobs(SimBlobs blobs) implements BlobMedium {
        @Override
        public BlobStore open() {
            return blobs.open();
        }

        @Override
        public void close() {
            blobs.crash((bound, what) -> 0);
        }
    }

    @TestFactory
    Stream<DynamicTest> theBlobsKeepTheContractOfABlobStore() {
        return BlobStoreContract.tests(() -> new Blobs(new SimBlobs()));
    }
}

package dev.seaworthy.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.NoRouteToHostException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertificateException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DiagnosisTest {
    @Test
    void failureWithoutAMessageIsNotReportedAsNull() {
        assertEquals("the connection was closed", Diagnosis.wordsOf(new ClosedChannelException()));
        assertEquals("java.io.IOException", Diagnosis.wordsOf(new IOException()));
        assertEquals(
                "No route to host: n2/192.0.2.2:2380",
                Diagnosis.wordsOf(new NoRouteToHostException("null: n2/192.0.2.2:2380")));
    }

    @Test
    void certificateForAnotherHostIsReportedAsSuch() {
        String told = "its certificate is not valid for the host name or address used here, which has to be among its"
                + " alternative names: No name matching localhost found";
        assertEquals(
                Optional.of(told),
                Diagnosis.ofCertificates(new CertificateException("No name matching localhost found"), "ours"));
    }
}

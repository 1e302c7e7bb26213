package dev.seaworthy.sim.scratch;

import dev.seaworthy.sim.kernel.OutsideTheWorld;
import dev.seaworthy.sim.scratch.SampleProcess.Report;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TimeZone;

/**
 * Finds behavior that is constant in a process but differs between processes, which the nodes of one run cannot show.
 *
 * <p>The other JVM has to create the state machine by itself, and may lack something that a test has set up. So a
 * difference counts only if that way gives the expected behavior in this JVM, and two new JVMs differ from each other.
 *
 * @param type the class of the state machine
 * @param expected the effects of each input in this JVM
 * @param progress is called between steps
 */
@OutsideTheWorld
public record SecondJvm(
        Class<?> type, List<ScratchMachine.Input> inputs, List<List<String>> expected, Runnable progress) {
    public static final String PROPERTY = "ProcessIndependence";

    public static final String ADVICE =
            "Real replicas would differ. Check this call and earlier commands for: the order of"
                    + " Set.of, Map.of and their copies; the hash codes of enums"
                    + " and of plain objects, also as keys of a HashMap;"
                    + " the default locale or time zone; static fields with random values. If those"
                    + " are fixtures of the test, use constants, or call withoutScratchChecks().";

    /** Identity hashes give two elements the same order in half of all JVMs. */
    private static final int PROCESSES = 3;

    private static final int CONFIRMATIONS = 10;
    private static final int PROCESSES_MAX = 30;

    /**
     * Returns the first difference.
     *
     * @param origin the class and the argument of a {@link MachineSource}, for a state machine that its constructor
     *     does not give; empty if there is none
     * @throws Exception if the comparison is not possible
     */
    public Optional<String> compare(List<String> origin, boolean hasFailedBefore) throws Exception {
        Sample sample = new Sample(MachineSource.ByConstructor.class.getName(), type.getName(), inputs);
        if (!isAsExpectedHere(sample)) {
            if (origin.isEmpty()) {
                throw new IOException("it cannot create such a " + type.getName()
                        + ". Use @SimulationTest, or a class whose constructors need only its directory or probes");
            }
            sample = new Sample(origin.get(0), origin.get(1), inputs);
        }
        // Turkish has a decimal comma and other capitals, and these zones differ even in the minutes.
        Locale locale = Locale.getDefault().getLanguage().equals("tr") ? Locale.US : Locale.forLanguageTag("tr-TR");
        String zone = TimeZone.getDefault().getRawOffset() < 0 ? "Pacific/Chatham" : "Pacific/Marquesas";
        Report here = new Report(expected, SampleProcess.pairOrders());
        Report other = findDifferent(sample, here, hasFailedBefore ? CONFIRMATIONS : PROCESSES, locale, zone);
        if (other == null) {
            return Optional.empty();
        }
        String ownZone = TimeZone.getDefault().getID();
        Report third = isAsExpectedHere(sample)
                ? findDifferent(sample, other, CONFIRMATIONS, Locale.getDefault(), ownZone)
                : null;
        if (third == null) {
            throw new IOException("the " + type.getName() + " that it creates is not set up like that of the test: "
                    + difference(expected, other.effects()));
        }
        return Optional.of(difference(third.effects(), other.effects()) + ", which had the locale " + locale
                + " and the time zone " + zone);
    }

    /** The first JVM with other effects, or null. JVMs are started until each pair has also had its other order. */
    private Report findDifferent(Sample sample, Report known, int processesMin, Locale locale, String zone)
            throws Exception {
        List<String> unvaried = new ArrayList<>(known.pairOrders());
        for (int number = 1; number <= (unvaried.isEmpty() ? processesMin : PROCESSES_MAX); number++) {
            Report report = SampleProcess.run(sample, number, locale, zone, type.getClassLoader(), progress);
            if (!report.effects().equals(known.effects())) {
                return report;
            }
            unvaried.retainAll(report.pairOrders());
        }
        return null;
    }

    private boolean isAsExpectedHere(Sample sample) {
        try {
            return sample.run(type.getClassLoader(), progress).equals(expected);
        } catch (Exception cannotBeCreated) {
            return false;
        }
    }

    private String difference(List<List<String>> one, List<List<String>> other) {
        int call = Arrays.mismatch(one.toArray(), other.toArray());
        int effect = Arrays.mismatch(one.get(call).toArray(), other.get(call).toArray());
        return "call " + (call + 1) + " of a sample (" + inputs.get(call).words() + ") "
                + one.get(call).get(effect) + " in one JVM, but "
                + other.get(call).get(effect) + " in another";
    }
}

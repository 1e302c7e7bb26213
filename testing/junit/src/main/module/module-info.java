/** Simulations as JUnit tests. */
open module dev.seaworthy.junit {
    requires transitive dev.seaworthy.sim;
    requires transitive org.junit.jupiter.api;
    requires java.management;
    requires static dev.seaworthy.typed;
    requires static net.jqwik.api;

    exports dev.seaworthy.junit;
    exports dev.seaworthy.junit.contract;
    exports dev.seaworthy.junit.jqwik;
    exports dev.seaworthy.junit.typed;
}

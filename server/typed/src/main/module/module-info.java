/** Typed services. A module must open the packages of its interface, rules and records to this one. */
open module dev.seaworthy.typed {
    requires transitive dev.seaworthy.client;
    requires transitive dev.seaworthy.engine;
    requires com.fasterxml.jackson.core;
    requires dev.seaworthy.storage;

    exports dev.seaworthy.typed;
    exports dev.seaworthy.typed.codec;
    exports dev.seaworthy.typed.outbox;
    exports dev.seaworthy.typed.runtime;
    exports dev.seaworthy.typed.schema;
    exports dev.seaworthy.typed.store;
}

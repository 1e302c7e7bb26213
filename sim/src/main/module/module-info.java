/** The simulator. */
open module dev.seaworthy.sim {
    requires transitive dev.seaworthy.checker;
    requires transitive dev.seaworthy.engine;
    requires transitive dev.seaworthy.retry;
    requires transitive dev.seaworthy.server;
    requires transitive dev.seaworthy.storage;
    requires com.fasterxml.jackson.databind;
    requires java.management;
    requires static dev.seaworthy.typed;

    exports dev.seaworthy.sim;
    exports dev.seaworthy.sim.application;
    exports dev.seaworthy.sim.bank;
    exports dev.seaworthy.sim.campaign;
    exports dev.seaworthy.sim.client;
    exports dev.seaworthy.sim.disk;
    exports dev.seaworthy.sim.durable;
    exports dev.seaworthy.sim.event;
    exports dev.seaworthy.sim.explore;
    exports dev.seaworthy.sim.formation;
    exports dev.seaworthy.sim.group;
    exports dev.seaworthy.sim.group.disk;
    exports dev.seaworthy.sim.group.driver;
    exports dev.seaworthy.sim.group.served;
    exports dev.seaworthy.sim.kernel;
    exports dev.seaworthy.sim.member;
    exports dev.seaworthy.sim.member.storage;
    exports dev.seaworthy.sim.narration;
    exports dev.seaworthy.sim.network;
    exports dev.seaworthy.sim.operator;
    exports dev.seaworthy.sim.oracle;
    exports dev.seaworthy.sim.oracle.conformance;
    exports dev.seaworthy.sim.oracle.ghost;
    exports dev.seaworthy.sim.reference;
    exports dev.seaworthy.sim.report;
    exports dev.seaworthy.sim.requests;
    exports dev.seaworthy.sim.scenario;
    exports dev.seaworthy.sim.schedule;
    exports dev.seaworthy.sim.scratch;
    exports dev.seaworthy.sim.server;
    exports dev.seaworthy.sim.server.client;
    exports dev.seaworthy.sim.server.oracle;
    exports dev.seaworthy.sim.availability;
    exports dev.seaworthy.sim.shard;
    exports dev.seaworthy.sim.shrink;
    exports dev.seaworthy.sim.story;
    exports dev.seaworthy.sim.testing;
    exports dev.seaworthy.sim.typed;
    exports dev.seaworthy.sim.world;

    provides dev.seaworthy.sim.campaign.ScenarioRunner with dev.seaworthy.sim.campaign.SimulatedScenarioRunner;
    provides dev.seaworthy.sim.schedule.Explorer with dev.seaworthy.sim.explore.CoreExplorer;
}

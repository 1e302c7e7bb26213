package dev.seaworthy.sim.scenario;

import java.util.Locale;

/** A class of scenarios in the portfolio. */
public enum Profile {
    /** Nothing goes wrong: no faults, no noise, synchronized clocks, and no membership changes. */
    CALM,
    /** Every kind of fault, at times unrelated to the protocol, with the usual timeouts. */
    EVERYTHING,
    /** Each kind of fault present or absent by a coin toss, and settings drawn over orders of magnitude. */
    SWARM,
    /** Faults at critical moments of the protocol. */
    TRIGGERED,
    /** Variations of scenarios that once exposed a bug, with additional faults. */
    CORPUS,
    /** Disks or a network that are permanently slower than the election timeout, with a few faults. */
    SLOW,
    /** The mixture of profiles, with the store as a durable state machine and faults aimed at its files. */
    DURABLE,
    /** Hosts of many groups, which are created, moved and deleted. */
    GROUPS,
    /** A short storm, after which a minority stays broken for the rest of the run. */
    DEGRADED,
    /** Production's limits and all kinds of requests, while one or two members stay broken. */
    CANARY,
    /** Each pair of faults together with each request of an operator, in turn. */
    OVERLAP;

    /** The name in command-line options. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}

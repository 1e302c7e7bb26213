package dev.seaworthy.node;

import dev.seaworthy.engine.core.HaltCode;

/**
 * Why a replica halted and stopped its node. The process and its other nodes continue.
 *
 * @param code the kind of failure
 * @param evidence what was found, for people to read
 */
public record NodeHalt(HaltCode code, String evidence) {}

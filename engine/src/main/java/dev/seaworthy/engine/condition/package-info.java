/**
 * What a replica knows about its own progress, and about members whose state machines differ. Only immutable values:
 * start with {@link dev.seaworthy.engine.condition.ReplicaCondition}.
 */
package dev.seaworthy.engine.condition;

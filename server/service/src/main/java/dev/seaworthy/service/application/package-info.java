/**
 * Gives a user's state machine its threads, files and logs in production. Not part of the supported API. Start with
 * {@link dev.seaworthy.service.application.DurableRuntime}.
 */
package dev.seaworthy.service.application;

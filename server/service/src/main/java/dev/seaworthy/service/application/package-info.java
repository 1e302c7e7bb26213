/**
 * Gives a user's state machine its threads, files and logs in production. Not part of the supported API. Start with
 * {@link dev.seaworthy.service.application.DurableRuntime}, or with
 * {@link dev.seaworthy.service.application.DurableGroups} for a host of many groups.
 */
@ApiStatus.Internal
package dev.seaworthy.service.application;

import org.jetbrains.annotations.ApiStatus;

/**
 * Subscriptions to the events of an application, as repeated long polls. Members and hosts share
 * {@link dev.seaworthy.server.event.EventPolls}, and differ in how they admit and answer a call.
 */
@ApiStatus.Internal
package dev.seaworthy.server.event;

import org.jetbrains.annotations.ApiStatus;

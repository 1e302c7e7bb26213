/** The authorization rules, and the signed tokens that identify a user. Pure functions of the store's state. */
@ApiStatus.Internal
package dev.seaworthy.server.access;

import org.jetbrains.annotations.ApiStatus;

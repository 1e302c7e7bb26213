/**
 * The members: listing and changing them, keeping this member's record up to date, and promoting learners.
 *
 * <p>A member's record is written before the member joins the configuration, so that all members know its address by
 * then, and deleted after the member has left. An interruption in between leaves a record that is never shown.
 */
@ApiStatus.Internal
package dev.seaworthy.server.membership;

import org.jetbrains.annotations.ApiStatus;

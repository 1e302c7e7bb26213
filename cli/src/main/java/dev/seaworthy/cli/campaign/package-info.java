/**
 * {@code seaworthy campaign}: turns options into the tasks of {@link dev.seaworthy.campaign}, runs each task as a
 * command, and reports the results.
 */
@ApiStatus.Internal
package dev.seaworthy.cli.campaign;

import org.jetbrains.annotations.ApiStatus;

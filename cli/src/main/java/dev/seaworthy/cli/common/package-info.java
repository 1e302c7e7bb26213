/**
 * Code shared by the commands: how they access their environment, how they find a cluster, and how they print figures,
 * JSON, progress and errors. Depends on no command.
 */
@ApiStatus.Internal
package dev.seaworthy.cli.common;

import org.jetbrains.annotations.ApiStatus;

/** The probes of a replica. They change with the code that they mark, and are therefore not part of the API. */
@ApiStatus.Internal
package dev.seaworthy.engine.core.probe;

import org.jetbrains.annotations.ApiStatus;

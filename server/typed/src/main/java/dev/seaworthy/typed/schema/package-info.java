/** Interprets the schema that a service stores, so that tools need none of the user's classes. Not for applications. */
@ApiStatus.Internal
package dev.seaworthy.typed.schema;

import org.jetbrains.annotations.ApiStatus;

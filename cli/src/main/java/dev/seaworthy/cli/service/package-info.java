/** The tools for typed services, which need none of the user's classes. */
@ApiStatus.Internal
package dev.seaworthy.cli.service;

import org.jetbrains.annotations.ApiStatus;

/** Authentication: identifying the sender of a call, logins, token lifetime, and the requests about users and roles. */
@ApiStatus.Internal
package dev.seaworthy.server.auth;

import org.jetbrains.annotations.ApiStatus;

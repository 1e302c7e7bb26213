/** etcd's messages and statuses, converted from and to the values of the store and of the server core. */
@ApiStatus.Internal
package dev.seaworthy.service.protocol;

import org.jetbrains.annotations.ApiStatus;

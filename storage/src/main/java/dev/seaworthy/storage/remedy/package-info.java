/** What an operator can do about data that is refused, as values. Internal: not part of the supported API. */
@ApiStatus.Internal
package dev.seaworthy.storage.remedy;

import org.jetbrains.annotations.ApiStatus;

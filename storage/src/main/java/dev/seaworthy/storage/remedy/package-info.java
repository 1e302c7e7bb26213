/** What an operator can do about data that is refused, as values. Internal: not part of the supported API. */
package dev.seaworthy.storage.remedy;

/** What differs between operating systems, chosen at run time. Internal: not part of the supported API. */
package dev.seaworthy.storage.platform;

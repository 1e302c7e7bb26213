/** Thread pools that run the code of users. Not part of the supported API. */
package dev.seaworthy.client.concurrent;

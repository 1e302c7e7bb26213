/** The files of a durable state machine in a data directory. Not part of the supported API. */
package dev.seaworthy.storage.state;

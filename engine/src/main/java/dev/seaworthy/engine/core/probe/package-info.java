/** The probes of a replica. They change with the code that they mark, and are therefore not part of the API. */
package dev.seaworthy.engine.core.probe;

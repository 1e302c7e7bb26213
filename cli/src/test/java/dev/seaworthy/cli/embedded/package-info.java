/** Embedded servers on real sockets and a real database, and the commands that operate them. */
package dev.seaworthy.cli.embedded;

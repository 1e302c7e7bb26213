/** Typed services in real clusters, and the examples of their pages. */
package dev.seaworthy.cli.typed;

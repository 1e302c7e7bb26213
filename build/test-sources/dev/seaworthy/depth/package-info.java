/**
 * The depth of the tests, compiled with the tests of every module. By default, a test runs a few of its seeds, tries
 * and combinations. With {@code -Dfull}, it runs all of them.
 */
package dev.seaworthy.depth;

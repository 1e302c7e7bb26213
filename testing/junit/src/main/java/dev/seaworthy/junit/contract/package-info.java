/** Tests that a custom log store or transport must pass, for a JUnit {@code @TestFactory}. */
package dev.seaworthy.junit.contract;

/** Tests of the member records. */
package dev.seaworthy.kv.members;

/** Tests of the B-tree. */
package dev.seaworthy.kv.tree;

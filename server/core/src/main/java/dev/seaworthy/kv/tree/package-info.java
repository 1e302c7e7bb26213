/** The persistent B-tree in which the store keeps its pairs. It knows nothing of keys or revisions. Internal. */
@ApiStatus.Internal
package dev.seaworthy.kv.tree;

import org.jetbrains.annotations.ApiStatus;

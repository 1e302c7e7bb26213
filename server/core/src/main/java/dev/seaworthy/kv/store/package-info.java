/** The store's state machine and its views. Start reading at {@link dev.seaworthy.kv.store.KvStateMachine}. */
@ApiStatus.Internal
package dev.seaworthy.kv.store;

import org.jetbrains.annotations.ApiStatus;

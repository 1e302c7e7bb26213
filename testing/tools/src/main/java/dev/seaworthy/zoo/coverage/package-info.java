/**
 * Branch coverage: how many branches of the production code a range of seeds executes. JaCoCo instruments a copy of the
 * classes in a class loader of their own. Start reading at {@code CoverageRun}.
 */
@ApiStatus.Internal
package dev.seaworthy.zoo.coverage;

import org.jetbrains.annotations.ApiStatus;

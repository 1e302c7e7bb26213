/**
 * The bug zoo: the measure of a simulator is the bugs it finds. Each bug is a small patch against our own sources.
 *
 * <p>{@link dev.seaworthy.zoo.ZooPatch} reads a patch and applies it to the text of the sources,
 * {@link dev.seaworthy.zoo.PatchCompiler} compiles the modules it touches, and a
 * {@link dev.seaworthy.zoo.PatchedClassLoader} holds a second simulator that is linked against the result, beside the
 * good one. {@link dev.seaworthy.zoo.ZooSearch} asks both for verdicts, seed by seed, until the broken one fails where
 * the good one does not. The {@link dev.seaworthy.zoo.ZooCorpus} keeps such a run for each bug, and
 * {@link dev.seaworthy.zoo.ZooReplay} checks that it still shows the bug. No source is ever changed.
 */
@ApiStatus.Internal
package dev.seaworthy.zoo;

import org.jetbrains.annotations.ApiStatus;

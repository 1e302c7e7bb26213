/**
 * Mutation testing: a program makes small mistakes in the engine and in storage, and the share of them that is noticed
 * measures the tests.
 *
 * <p>{@code Mutator} finds the mutants of a source. {@code MutantBuild} compiles all that were drawn into one program,
 * in which {@code MutantSwitch} turns on one at a time (mutant schemata: Untch, Offutt and Harrold, 1993), so that the
 * compilers do their work once. That program runs in another process, which can be ended whatever a mutant does to it.
 *
 * <p>Where to start reading: {@link dev.seaworthy.zoo.mutation.MutantRunner}.
 */
@ApiStatus.Internal
package dev.seaworthy.zoo.mutation;

import org.jetbrains.annotations.ApiStatus;

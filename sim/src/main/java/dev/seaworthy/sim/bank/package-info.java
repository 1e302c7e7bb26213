/**
 * The reference application: a bank that uses all features of typed services at once. It runs in the default seeds, and
 * on real hosts. Its checks are those of a business, in {@link dev.seaworthy.sim.bank.BankChecks}.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.bank;

import org.jetbrains.annotations.ApiStatus;

/**
 * Exhaustive models of rule set 4. They check the design, and share no code with the node. Decision 27 says what they
 * cover.
 *
 * <p>{@link io.timecoin.simulator.model.LockModel} explores every order of claims, approvals, closing blocks and
 * mishaps. {@link io.timecoin.simulator.model.DrainModel} counts the blocks until a busy chain closes.
 */
package io.timecoin.simulator.model;

/**
 * The health checks, called gates, that each wave of a rollout and finally the whole network must pass. Start with
 * {@link io.timecoin.operator.rollout.gates.Gates}.
 *
 * <p>The <em>checked</em> masternodes are those that an evaluation judges, usually the current wave. The
 * <em>baseline</em> is the moment from which the gates measure, with the counters of that moment. A chain is
 * <em>shared</em> if it also has voters of other owners, which this operator cannot control.
 */
@NullMarked
package io.timecoin.operator.rollout.gates;

import org.jspecify.annotations.NullMarked;

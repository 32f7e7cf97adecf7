/** Predicts the waves, steps and duration of a change, by the rules that will carry it out. */
@NullMarked
package io.timecoin.operator.rollout.forecast;

import org.jspecify.annotations.NullMarked;

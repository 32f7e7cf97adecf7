/** The Kubernetes operator: observes a TimeNetwork, lets the rollout core decide, and executes the decision. */
@NullMarked
package io.timecoin.operator.controller;

import org.jspecify.annotations.NullMarked;

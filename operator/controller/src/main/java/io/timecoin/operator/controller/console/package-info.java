/** The web console on Kubernetes: the objects that run it, and its access to the network from its Pod. */
@NullMarked
package io.timecoin.operator.controller.console;

import org.jspecify.annotations.NullMarked;

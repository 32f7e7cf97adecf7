/** Tests of observing the cluster and the nodes. */
@NullMarked
package io.timecoin.operator.controller.observe;

import org.jspecify.annotations.NullMarked;

/** Tests of the operator against a real API server, with simulated controllers and scripted nodes. */
@NullMarked
package io.timecoin.operator.controller.cluster;

import org.jspecify.annotations.NullMarked;

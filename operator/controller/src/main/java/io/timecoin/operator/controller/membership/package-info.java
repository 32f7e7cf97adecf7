/** Registers and deregisters masternodes on the chain, paying with the funding key. */
@NullMarked
package io.timecoin.operator.controller.membership;

import org.jspecify.annotations.NullMarked;

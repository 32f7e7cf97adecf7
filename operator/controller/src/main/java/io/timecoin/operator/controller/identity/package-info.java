/** A network's identity: the masternodes' keys and the genesis, created once and verified on every reconcile. */
@NullMarked
package io.timecoin.operator.controller.identity;

import org.jspecify.annotations.NullMarked;

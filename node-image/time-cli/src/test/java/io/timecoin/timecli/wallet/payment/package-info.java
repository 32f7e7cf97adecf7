/** Tests of the payment commands. */
@NullMarked
package io.timecoin.timecli.wallet.payment;

import org.jspecify.annotations.NullMarked;

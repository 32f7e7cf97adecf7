/** Tests of this package. */
@NullMarked
package io.timecoin.timecli.wallet.payment;

import org.jspecify.annotations.NullMarked;

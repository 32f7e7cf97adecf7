/** The commands that send and request payments, and the options and report of any spend. */
@NullMarked
package io.timecoin.timecli.wallet.payment;

import org.jspecify.annotations.NullMarked;

/** Tests of this package. */
@NullMarked
package io.timecoin.timecli.wallet.history;

import org.jspecify.annotations.NullMarked;

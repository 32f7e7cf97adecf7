/** Tests of the wallet history commands. */
@NullMarked
package io.timecoin.timecli.wallet.history;

import org.jspecify.annotations.NullMarked;

/** Tests of this package. */
@NullMarked
package io.timecoin.timecli.wallet.session;

import org.jspecify.annotations.NullMarked;

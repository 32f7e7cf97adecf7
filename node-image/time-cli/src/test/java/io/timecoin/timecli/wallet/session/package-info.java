/** Tests of wallet sessions. */
@NullMarked
package io.timecoin.timecli.wallet.session;

import org.jspecify.annotations.NullMarked;

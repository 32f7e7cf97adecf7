/** The {@code wallet} commands, which create, inspect and restore a wallet. */
@NullMarked
package io.timecoin.timecli.wallet;

import org.jspecify.annotations.NullMarked;

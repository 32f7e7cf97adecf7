/** The command that lists the transactions of a wallet as text, JSON or CSV. */
@NullMarked
package io.timecoin.timecli.wallet.history;

import org.jspecify.annotations.NullMarked;

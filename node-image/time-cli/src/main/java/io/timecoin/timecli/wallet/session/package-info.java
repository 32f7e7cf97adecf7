/** Opens the wallet file and connects it to a node, for all commands that use a wallet. */
@NullMarked
package io.timecoin.timecli.wallet.session;

import org.jspecify.annotations.NullMarked;

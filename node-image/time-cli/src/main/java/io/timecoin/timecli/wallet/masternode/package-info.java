/** The commands that register and deregister masternodes. */
@NullMarked
package io.timecoin.timecli.wallet.masternode;

import org.jspecify.annotations.NullMarked;

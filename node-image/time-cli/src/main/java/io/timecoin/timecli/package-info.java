/** {@code time-cli}, the wallet and RPC client for users of a network; {@code timenet} is for its operators. */
@NullMarked
package io.timecoin.timecli;

import org.jspecify.annotations.NullMarked;

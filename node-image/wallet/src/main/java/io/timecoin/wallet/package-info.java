/** Implements the wallet: key derivation, the encrypted wallet file, coin selection and sending payments. */
@NullMarked
package io.timecoin.wallet;

import org.jspecify.annotations.NullMarked;

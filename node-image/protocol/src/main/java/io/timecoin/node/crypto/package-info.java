/** Provides hashes, keys and signatures, and encapsulates the crypto provider. */
@NullMarked
package io.timecoin.node.crypto;

import org.jspecify.annotations.NullMarked;

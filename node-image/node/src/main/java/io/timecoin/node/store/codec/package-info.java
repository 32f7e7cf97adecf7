/** Encodes and decodes the binary formats of stored rows and snapshot files. */
@NullMarked
package io.timecoin.node.store.codec;

import org.jspecify.annotations.NullMarked;

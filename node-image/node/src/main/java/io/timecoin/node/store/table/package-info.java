/** Reads and writes the columns of block hashes, certificate pages and reported payments. */
@NullMarked
package io.timecoin.node.store.table;

import org.jspecify.annotations.NullMarked;

/** Wraps RocksDB: column families, options, reads, write batches and the directory lock. */
@NullMarked
package io.timecoin.node.store.db;

import org.jspecify.annotations.NullMarked;

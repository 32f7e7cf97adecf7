/** Defines the read-only queries on the transactions and outputs of the committed chain. */
@NullMarked
package io.timecoin.node.store.query;

import org.jspecify.annotations.NullMarked;

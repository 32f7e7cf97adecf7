/** Creates, verifies and restores backups, backup archives and UTXO snapshots. */
@NullMarked
package io.timecoin.node.store.backup;

import org.jspecify.annotations.NullMarked;

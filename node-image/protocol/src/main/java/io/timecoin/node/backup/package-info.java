/** Defines what the node and the operator exchange for backups: the log of a continuous backup, and reports. */
@NullMarked
package io.timecoin.node.backup;

import org.jspecify.annotations.NullMarked;

/** Defines the keys of node settings, shared by the node that reads them and the programs that write them. */
@NullMarked
package io.timecoin.node.settings;

import org.jspecify.annotations.NullMarked;

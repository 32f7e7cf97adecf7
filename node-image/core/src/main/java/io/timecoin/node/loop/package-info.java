/**
 * The event loop that drives the node, in a process and in the simulator. Other threads hand it work here; it starts
 * none itself.
 */
@NullMarked
package io.timecoin.node.loop;

import org.jspecify.annotations.NullMarked;

/** Gives the console platform-independent access to a network, and caches snapshots of it. */
@NullMarked
package io.timecoin.console.network;

import org.jspecify.annotations.NullMarked;

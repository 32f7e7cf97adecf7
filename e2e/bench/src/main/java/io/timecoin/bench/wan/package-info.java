/**
 * Puts real TCP connections behind delay, loss and outages, inside a network namespace. It needs Linux and root, but no
 * netem.
 */
@NullMarked
package io.timecoin.bench.wan;

import org.jspecify.annotations.NullMarked;

/** Creates, updates and deletes the files of a local network: spec, genesis, keys and node configuration. */
@NullMarked
package io.timecoin.timenet.local.state;

import org.jspecify.annotations.NullMarked;

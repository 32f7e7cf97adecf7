/** Stubs of a node's RPC port, for the tests of its clients. */
@NullMarked
package io.timecoin.stub;

import org.jspecify.annotations.NullMarked;

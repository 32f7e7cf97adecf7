/** Stub servers and their certificates, for the tests of clients. */
@NullMarked
package io.timecoin.stub;

import org.jspecify.annotations.NullMarked;

/** Tests of the Testcontainers module that need no Docker. */
@NullMarked
package io.timecoin.testcontainers;

import org.jspecify.annotations.NullMarked;

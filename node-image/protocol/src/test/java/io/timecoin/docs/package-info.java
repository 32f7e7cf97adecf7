/** Parses the manual's commands for tests that run them. */
@NullMarked
package io.timecoin.docs;

import org.jspecify.annotations.NullMarked;

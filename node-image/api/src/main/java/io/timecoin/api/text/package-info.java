/** Provides text I/O shared by all programs: parsing of user-written YAML, and checked standard output. */
@NullMarked
package io.timecoin.api.text;

import org.jspecify.annotations.NullMarked;

/** Provides text I/O shared by all programs: YAML, durations and misspelt names, and checked standard output. */
@NullMarked
package io.timecoin.api.text;

import org.jspecify.annotations.NullMarked;

/** Builds the JSON content of each console page. */
@NullMarked
package io.timecoin.console.page;

import org.jspecify.annotations.NullMarked;

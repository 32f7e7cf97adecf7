/** Options and files that several commands take, and how results are printed. */
@NullMarked
package io.timecoin.timecli.option;

import org.jspecify.annotations.NullMarked;

/** Tests of the options that commands share. */
@NullMarked
package io.timecoin.timecli.option;

import org.jspecify.annotations.NullMarked;

@NullMarked
package io.timecoin.timecli.wallet;

import org.jspecify.annotations.NullMarked;

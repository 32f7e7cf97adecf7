@NullMarked
package io.timecoin.release;

import org.jspecify.annotations.NullMarked;

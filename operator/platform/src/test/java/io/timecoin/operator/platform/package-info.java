/** Tests of the code that the platforms share. */
@NullMarked
package io.timecoin.operator.platform;

import org.jspecify.annotations.NullMarked;

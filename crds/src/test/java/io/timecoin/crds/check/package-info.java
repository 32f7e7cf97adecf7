/** Tests of each validation rule. */
@NullMarked
package io.timecoin.crds.check;

import org.jspecify.annotations.NullMarked;

/** Tests of keys and the genesis. */
@NullMarked
package io.timecoin.operator.controller.identity;

import org.jspecify.annotations.NullMarked;

/** Tests of applying objects. */
@NullMarked
package io.timecoin.operator.controller.apply;

import org.jspecify.annotations.NullMarked;

/** Tests of masternodes joining and leaving. */
@NullMarked
package io.timecoin.operator.controller.membership;

import org.jspecify.annotations.NullMarked;

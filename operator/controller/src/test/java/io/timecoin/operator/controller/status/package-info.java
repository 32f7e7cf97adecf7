/** Tests of status reporting. */
@NullMarked
package io.timecoin.operator.controller.status;

import org.jspecify.annotations.NullMarked;

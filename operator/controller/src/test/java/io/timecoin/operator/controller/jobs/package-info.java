/** Tests of the Jobs that work on the data of hibernated masternodes. */
@NullMarked
package io.timecoin.operator.controller.jobs;

import org.jspecify.annotations.NullMarked;

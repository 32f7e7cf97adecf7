/** Jobs that work on chain data: repairs, scheduled backups and restores. */
@NullMarked
package io.timecoin.operator.controller.jobs;

import org.jspecify.annotations.NullMarked;

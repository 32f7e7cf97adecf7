/** Signs, buffers and cross-checks masternodes' approvals of transactions. */
@NullMarked
package io.timecoin.node.finality.approval;

import org.jspecify.annotations.NullMarked;

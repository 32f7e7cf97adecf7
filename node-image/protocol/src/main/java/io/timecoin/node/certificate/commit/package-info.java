/** Defines votes, proposals and commit certificates, and verifies them. */
@NullMarked
package io.timecoin.node.certificate.commit;

import org.jspecify.annotations.NullMarked;

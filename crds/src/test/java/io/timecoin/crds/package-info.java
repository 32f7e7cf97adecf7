/** Tests of the CRD. */
@NullMarked
package io.timecoin.crds;

import org.jspecify.annotations.NullMarked;

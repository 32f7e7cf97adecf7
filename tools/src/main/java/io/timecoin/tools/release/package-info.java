/** Builds the release artifacts: host packages, images, manifests and libraries. */
@NullMarked
package io.timecoin.tools.release;

import org.jspecify.annotations.NullMarked;

/** Builds the release artifacts: host packages, images, manifests and libraries. */
@NullMarked
package io.timecoin.release;

import org.jspecify.annotations.NullMarked;

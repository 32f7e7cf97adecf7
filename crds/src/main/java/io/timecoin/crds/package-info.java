/** Defines the TimeNetwork API: its types by version, and the manifest validator. */
@NullMarked
package io.timecoin.crds;

import org.jspecify.annotations.NullMarked;

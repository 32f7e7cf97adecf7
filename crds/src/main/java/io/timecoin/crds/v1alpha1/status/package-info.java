/** Defines the observed state of a network, with one record per object in {@code status}. */
@NullMarked
package io.timecoin.crds.v1alpha1.status;

import org.jspecify.annotations.NullMarked;

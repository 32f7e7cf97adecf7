/** Defines the desired state of a network, with one record per object in {@code spec}. */
@NullMarked
package io.timecoin.crds.v1alpha1.spec;

import org.jspecify.annotations.NullMarked;

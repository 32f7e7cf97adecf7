/** Pure builders for the Kubernetes objects of a network, one per kind of object. */
@NullMarked
package io.timecoin.operator.controller.resources;

import org.jspecify.annotations.NullMarked;

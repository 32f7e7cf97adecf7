/** Observes a network: its objects in the informer caches, and the status that its nodes report. */
@NullMarked
package io.timecoin.operator.controller.observe;

import org.jspecify.annotations.NullMarked;

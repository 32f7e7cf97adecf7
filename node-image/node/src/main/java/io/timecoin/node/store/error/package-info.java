/** Reports storage failures, each with its cause and remedy. */
@NullMarked
package io.timecoin.node.store.error;

import org.jspecify.annotations.NullMarked;

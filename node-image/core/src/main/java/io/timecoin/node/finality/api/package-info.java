/** The inputs and outputs of the finality state machine: events, effects, and views of the chain and store. */
@NullMarked
package io.timecoin.node.finality.api;

import org.jspecify.annotations.NullMarked;

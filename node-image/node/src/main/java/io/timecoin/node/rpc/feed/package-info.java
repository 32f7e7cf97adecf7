/** Pushes notifications to WebSocket clients: topics, subscriptions and delivery. */
@NullMarked
package io.timecoin.node.rpc.feed;

import org.jspecify.annotations.NullMarked;

/** A TIME Coin test network for Testcontainers. Start with {@link io.timecoin.testcontainers.TimeTestnetContainer}. */
@NullMarked
package io.timecoin.testcontainers;

import org.jspecify.annotations.NullMarked;

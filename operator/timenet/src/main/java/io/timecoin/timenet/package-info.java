/** The entry point of the {@code timenet} CLI, which runs networks locally or on Kubernetes. */
@NullMarked
package io.timecoin.timenet;

import org.jspecify.annotations.NullMarked;

/** Names, labels and reads a network's Kubernetes objects, for both the operator and the CLI. */
@NullMarked
package io.timecoin.operator.platform.kubernetes;

import org.jspecify.annotations.NullMarked;

/** Encodes and decodes peer messages as JSON lines or CBOR. */
@NullMarked
package io.timecoin.node.wire.codec;

import org.jspecify.annotations.NullMarked;

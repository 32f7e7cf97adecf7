/** Decodes user-written text files. */
@NullMarked
package io.timecoin.node.text;

import org.jspecify.annotations.NullMarked;

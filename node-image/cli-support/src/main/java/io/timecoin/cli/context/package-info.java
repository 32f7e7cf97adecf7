/** The local context of a command: directories, stored networks, ports and processes. */
@NullMarked
package io.timecoin.cli.context;

import org.jspecify.annotations.NullMarked;

/** The local context of a command: directories, stored networks, ports and processes. */
@NullMarked
package io.timecoin.cli.machine;

import org.jspecify.annotations.NullMarked;

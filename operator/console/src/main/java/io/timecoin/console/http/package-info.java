/** Contains the console's HTTP server, with its authorization, request limits and event streams. */
@NullMarked
package io.timecoin.console.http;

import org.jspecify.annotations.NullMarked;

/** Text that all programs share: the YAML that people write (settings, peers, networks), and standard output. */
@NullMarked
package io.timecoin.api.text;

import org.jspecify.annotations.NullMarked;

/** The masternodes' volumes: claims, expansion, retention and detection of loss. */
@NullMarked
package io.timecoin.operator.controller.storage;

import org.jspecify.annotations.NullMarked;

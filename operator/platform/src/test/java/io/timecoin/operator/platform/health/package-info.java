@NullMarked
package io.timecoin.operator.platform.health;

import org.jspecify.annotations.NullMarked;

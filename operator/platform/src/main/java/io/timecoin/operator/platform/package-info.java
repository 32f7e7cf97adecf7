/** Contains the code that both platforms share: genesis, keys, peer lists, registration, and polling of nodes. */
@NullMarked
package io.timecoin.operator.platform;

import org.jspecify.annotations.NullMarked;

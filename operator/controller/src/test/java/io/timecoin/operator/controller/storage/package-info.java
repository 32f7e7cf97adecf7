/** Tests of volumes and storage classes. */
@NullMarked
package io.timecoin.operator.controller.storage;

import org.jspecify.annotations.NullMarked;

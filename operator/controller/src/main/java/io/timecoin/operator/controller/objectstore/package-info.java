/** Copies backups to and from an S3-compatible object store. It runs in the Pods of Jobs, without Quarkus. */
@NullMarked
package io.timecoin.operator.controller.objectstore;

import org.jspecify.annotations.NullMarked;

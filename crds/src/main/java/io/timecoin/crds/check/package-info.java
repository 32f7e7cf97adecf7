/**
 * Validates manifests against the CRD as an API server would: unknown fields, defaults, schema and CEL rules. The same
 * rules therefore apply with and without a cluster.
 */
@NullMarked
package io.timecoin.crds.check;

import org.jspecify.annotations.NullMarked;

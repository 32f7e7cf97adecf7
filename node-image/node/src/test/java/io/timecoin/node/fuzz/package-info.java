/**
 * Fuzz tests. Ordinary test runs replay the corpus in the resources. With {@code JAZZER_FUZZ=1}, one test at a time
 * runs a coverage-guided search for new inputs (CONTRIBUTING.md).
 */
@NullMarked
package io.timecoin.node.fuzz;

import org.jspecify.annotations.NullMarked;

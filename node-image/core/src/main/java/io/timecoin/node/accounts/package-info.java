/**
 * The accounts that bound what each peer can cost a node in heap and CPU (protocol.md, Accounts). A voter has its own
 * accounts, and all other peers share a pool.
 */
@NullMarked
package io.timecoin.node.accounts;

import org.jspecify.annotations.NullMarked;

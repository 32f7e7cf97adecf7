package io.timecoin.node.certificate.finality;

import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;

/** One masternode's approval of one transaction: its batch signature and the Merkle path to the batch root. */
public record Approval(PublicKey voter, Signature signature, MerklePath path) {}

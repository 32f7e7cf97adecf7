package io.timecoin.node.consensus;

import io.timecoin.node.certificate.commit.MemberMessage;
import io.timecoin.node.chain.Block;
import io.timecoin.node.crypto.Hash;

/** A message between simulated members. */
sealed interface Packet {
    record Said(MemberMessage message) implements Packet {}

    record WantBlock(long height, Hash block) implements Packet {}

    record GiveBlock(Block block) implements Packet {}
}

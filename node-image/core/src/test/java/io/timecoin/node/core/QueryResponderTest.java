package io.timecoin.node.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.CommitSignature;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockHeader;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.simulated.StubSignatures;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class QueryResponderTest {
    @Test
    void certificatesCountTowardsTheSizeOfAnAnswer() {
        Signer voter = new StubSignatures().signer("voter");
        CommitSignature signature = new CommitSignature(voter.publicKey(), voter.sign(Bytes.EMPTY));
        Block empty = new Block(new BlockHeader(1, 1, Hash.ZERO, Hash.ZERO, 0, 0), List.of(), List.of());
        CertifiedBlock block =
                new CertifiedBlock(
                        empty,
                        new CommitCertificate(1, 0, empty.hash(), Hash.ZERO, Collections.nCopies(1_000, signature)));

        assertThat(QueryResponder.asManyAsFit(_ -> Optional.of(block), 1, 101, false))
                .as("96 kB each, of 3 MB")
                .hasSize(31);
    }
}

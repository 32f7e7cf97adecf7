package io.timecoin.node.core.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.simulated.StubSignatures;
import org.junit.jupiter.api.Test;

class SignatureCacheTest {
    private static final Bytes VOTE = Bytes.utf8("vote");

    private final StubSignatures keys = new StubSignatures();
    private final Signer voter = keys.signer("voter");
    private final Signature signature = voter.sign(VOTE);
    private int checks;
    private final SignatureCache cache =
            new SignatureCache((key, message, signed) -> {
                checks++;
                return keys.verify(key, message, signed);
            });

    @Test
    void aSignatureIsCheckedOnce() {
        assertThat(cache.verify(voter.publicKey(), VOTE, signature)).isTrue();
        assertThat(cache.verify(voter.publicKey(), VOTE, signature)).isTrue();

        assertThat(checks).isOne();
    }

    @Test
    void aKnownSignatureCountsForNoOtherMessageOrKey() {
        cache.verify(voter.publicKey(), VOTE, signature);

        for (int copy = 0; copy < 2; copy++) {
            assertThat(cache.verify(voter.publicKey(), Bytes.utf8("other"), signature)).isFalse();
            assertThat(cache.verify(keys.signer("other").publicKey(), VOTE, signature)).isFalse();
        }
    }

    @Test
    void theOldestSignatureMakesRoom() {
        cache.verify(voter.publicKey(), VOTE, signature);
        for (int i = 0; i < SignatureCache.MAX_SIGNATURES; i++) {
            Bytes later = Bytes.utf8("vote " + i);
            cache.verify(voter.publicKey(), later, voter.sign(later));
        }
        checks = 0;

        assertThat(cache.verify(voter.publicKey(), VOTE, signature)).isTrue();
        assertThat(checks).isOne();
    }

    @Test
    void aRefusedSignatureOrKeyStaysRefused() {
        StubSignatures strict = new StubSignatures();
        PublicKey known = strict.signer("known").publicKey();
        Signature forged = new Signature(Bytes.of(new byte[Signature.LENGTH]));
        SignatureCache refusing = new SignatureCache(strict);

        assertThat(refusing.verify(known, Bytes.EMPTY, forged)).isFalse();
        assertThat(refusing.verify(known, Bytes.EMPTY, forged)).isFalse();
        assertThat(refusing.isTrustworthy(known)).isTrue();
        assertThat(refusing.isTrustworthy(new PublicKey(Hash.ZERO.bytes()))).isFalse();
    }
}

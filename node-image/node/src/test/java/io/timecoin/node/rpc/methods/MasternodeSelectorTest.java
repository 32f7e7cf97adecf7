package io.timecoin.node.rpc.methods;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class MasternodeSelectorTest {
    private static final Member GOLD = member("aa", "gold-0");
    private static final List<Member> ALL = List.of(member("bb", "twin"), GOLD, member("cc", "twin"), GOLD);

    @Test
    void aMasternodeIsFoundByEachOfItsIdentifiers() throws Exception {
        for (String text :
                List.of("gold-0", GOLD.publicKey().toHex(), GOLD.nodeId().toHex().toUpperCase(Locale.ROOT))) {
            assertThat(new MasternodeSelector(text).find(ALL)).as(text).contains(GOLD);
        }
        assertThat(new MasternodeSelector("gold-1").find(ALL)).isEmpty();
    }

    @Test
    void aNameThatTwoHaveChosenSelectsNeither() {
        assertThatThrownBy(() -> new MasternodeSelector("twin").find(ALL)).hasMessageContaining("2 masternodes");
    }

    private static Member member(String digits, String name) {
        return new Member(PublicKey.fromHex(digits.repeat(32)), MasternodeTier.GOLD, "TIME0reward", name);
    }
}

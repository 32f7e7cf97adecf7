package io.timecoin.node.masternode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.node.Vectors;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class MemberSetTest {
    @ParameterizedTest
    @MethodSource("producers")
    void theLeaderIsTheProducerOfTheReferenceAndTheNextRoundHasTheNext(JsonNode vector) {
        Hash tip = Hash.fromHex(vector.required("previous_block_hash_hex").textValue());
        long height = vector.required("current_height").bigIntegerValue().longValue();

        for (int candidates : List.of(3, 4, 7)) {
            MemberSet members = of(candidates);
            int index = vector.required("index_mod_" + candidates).intValue();

            assertThat(members.leader(tip, height + 1, 0)).isEqualTo(members.members().get(index));
            assertThat(members.leader(tip, height + 1, 1)).isEqualTo(members.members().get((index + 1) % candidates));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "1, 1, 0, 1",
        "2, 2, 0, 1",
        "3, 2, 0, 2",
        "4, 3, 1, 2",
        "5, 4, 1, 2",
        "6, 4, 1, 3",
        "7, 5, 2, 3",
        "100, 67, 33, 34"
    })
    void aQuorumIsTwoThirdsAndFewerThanAThirdMayBeFaulty(int size, int quorum, int faulty, int honestWitness) {
        MemberSet members = of(size);

        assertThat(members.quorum()).isEqualTo(quorum);
        assertThat(members.faulty()).isEqualTo(faulty);
        assertThat(members.honestWitness()).isEqualTo(honestWitness);
    }

    @Test
    void exactlyItsMembersAreFound() {
        List<Member> all = of(9).members();
        MemberSet members = new MemberSet(all.subList(1, 8));

        assertThat(members.members())
                .allSatisfy(member -> assertThat(members.find(member.publicKey())).contains(member));
        assertThat(members.contains(all.getFirst().publicKey())).isFalse();
        assertThat(members.contains(all.getLast().publicKey())).isFalse();
    }

    @Test
    void aSetIsNotEmptyAndHasEachKeyOnce() {
        Member member = of(1).members().getFirst();

        assertThatIllegalArgumentException().isThrownBy(() -> new MemberSet(List.of()));
        assertThatIllegalArgumentException().isThrownBy(() -> new MemberSet(List.of(member, member)));
    }

    private static MemberSet of(int size) {
        return new MemberSet(
                IntStream.rangeClosed(1, size)
                        .mapToObj(i -> new PublicKey(Bytes.fromHex("%064x".formatted(i))))
                        .map(key -> new Member(key, MasternodeTier.FREE, "", key.toHex()))
                        .toList());
    }

    private static Stream<JsonNode> producers() {
        return Vectors.list("leader_selection.json", "producer");
    }
}

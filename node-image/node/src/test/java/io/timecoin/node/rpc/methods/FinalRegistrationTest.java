package io.timecoin.node.rpc.methods;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockBuilder;
import io.timecoin.node.chain.BlockTerms;
import io.timecoin.node.chain.ChainState;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.finality.api.PendingView;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.Membership;
import io.timecoin.node.masternode.MembershipRecord;
import io.timecoin.node.rpc.FakeMoney;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FinalRegistrationTest {
    private static final PublicKey KEY = FakeMoney.JOINING;
    private static final Signature PROOF = Signature.fromHex("22".repeat(64));
    private static final Address OWNER = Address.parse(FakeMoney.OWNER);
    private static final List<Member> VOTERS =
            Stream.of("04", "05", "06")
                    .map(key ->
                            new Member(
                                    PublicKey.fromHex(key.repeat(32)),
                                    MasternodeTier.FREE,
                                    FakeMoney.OWNER,
                                    "voter-" + key))
                    .toList();

    private int made;

    /** The chain's own rules are the reference: a block with the same transactions must have the predicted effect. */
    @ParameterizedTest
    @CsvSource({"1, false", "1, true", "3, false", "3, true"})
    void itPredictsWhatTheNextBlockDoes(int rules, boolean isInGenesis) {
        Genesis genesis = genesis(isInGenesis);
        Random random = new Random(1);
        for (int run = 0; run < 30; run++) {
            Membership membership = Membership.genesis(genesis.memberSet());
            List<OutPoint> deposits = new ArrayList<>();
            for (int height = 0; height < 3; height++) {
                List<Transaction> changes =
                        Stream.generate(() -> anyChange(random, deposits)).limit(random.nextInt(4)).toList();
                FinalRegistration predicted = of(membership, true, changes);

                Block block =
                        BlockBuilder.next(
                                genesis,
                                ChainState.genesis(genesis),
                                membership,
                                new BlockTerms(RuleSet.of(rules).orElseThrow()),
                                changes,
                                0);
                FinalRegistration before = of(membership, true, List.of());
                membership = membership.after(block, genesis.type(), genesis.admission());

                assertThat(of(membership, true, List.of()))
                        .isEqualTo(new FinalRegistration(predicted.member(), predicted.deposit(), false));
                assertThat(predicted.awaitsBlock() || predicted.equals(before)).isTrue();
            }
        }
    }

    @Test
    void aChangeCountsOnceItIsFinal() {
        Membership membership = Membership.genesis(genesis(true).memberSet());
        Transaction change = transaction(coin(), leave(), join("renamed"));

        assertThat(of(membership, false, List.of(change)))
                .isEqualTo(new FinalRegistration(Optional.of(member("first")), Optional.empty(), false));
        assertThat(of(membership, true, List.of(change)))
                .isEqualTo(
                        new FinalRegistration(
                                Optional.of(member("renamed")), Optional.of(new OutPoint(change.txid(), 1)), true));
    }

    @Test
    void aChangeThatArrivedBeforeItsAncestorStillFollowsIt() {
        Transaction first = transaction(coin(), join("first"), Bytes.utf8(FakeMoney.OWNER));
        Transaction between = transaction(new OutPoint(first.txid(), 1), Bytes.utf8(FakeMoney.OWNER));
        Transaction last = transaction(new OutPoint(between.txid(), 0), leave(), join("last"));

        assertThat(of(Membership.genesis(genesis(false).memberSet()), true, List.of(last, first, between)).member())
                .contains(member("last"));
    }

    private Transaction anyChange(Random random, List<OutPoint> deposits) {
        OutPoint input =
                deposits.isEmpty() || random.nextBoolean() ? coin() : deposits.remove(random.nextInt(deposits.size()));
        List<Bytes> scripts = new ArrayList<>();
        if (random.nextInt(3) == 0) {
            scripts.add(leave());
        }
        boolean joins = random.nextBoolean();
        scripts.add(joins ? join("name-" + ++made) : Bytes.utf8(FakeMoney.OWNER));
        Transaction change = transaction(input, scripts.toArray(Bytes[]::new));
        if (joins) {
            deposits.add(new OutPoint(change.txid(), scripts.size() - 1));
        }
        return change;
    }

    private static FinalRegistration of(Membership membership, boolean isFinal, List<Transaction> mempool) {
        List<PendingView> views =
                mempool.stream()
                        .map(one -> new PendingView(one.txid(), one, 1, 0, Instant.EPOCH, 0, 1, isFinal))
                        .toList();
        return FinalRegistration.of(KEY, new NodeQuery.Registry(membership, views), NetworkType.TESTNET);
    }

    private static Genesis genesis(boolean hasKey) {
        List<Member> members = new ArrayList<>(VOTERS);
        if (hasKey) {
            members.add(member("first"));
        }
        return new Genesis(
                "test", NetworkType.TESTNET, 2, 1_764_547_200, AdmissionRule.FREE, RuleSet.NEWEST, members, List.of());
    }

    private static Member member(String name) {
        return new Member(KEY, MasternodeTier.FREE, FakeMoney.OWNER, name);
    }

    private static Bytes join(String name) {
        return new MembershipRecord.Join(member(name), OWNER, PROOF).toScript();
    }

    private static Bytes leave() {
        return new MembershipRecord.Leave(KEY, PROOF).toScript();
    }

    private OutPoint coin() {
        return new OutPoint(Hash.ZERO, ++made);
    }

    private static Transaction transaction(OutPoint input, Bytes... scripts) {
        return new Transaction(
                1,
                List.of(new TxInput(input, Bytes.EMPTY, 0)),
                Stream.of(scripts).map(script -> new TxOutput(0, script)).toList(),
                0,
                0);
    }
}

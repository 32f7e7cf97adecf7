package io.timecoin.node.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BincodeWriterTest {
    private static final BlockHeader HEADER = new BlockHeader(1, 7, Hash.ZERO, Hash.ZERO, 0, 0);
    private static final Transaction PAYMENT =
            new Transaction(1, List.of(), List.of(new TxOutput(5, Bytes.utf8("owner"))), 0, 9);
    private static final Block BLOCK =
            new Block(HEADER, List.of(PAYMENT, PAYMENT), List.of(new MasternodeReward("owner", 5)));

    @ParameterizedTest
    @ValueSource(ints = {0, 4, 100})
    void laterWritesDoNotChangeAnEarlierResult(int capacity) {
        BincodeWriter out = new BincodeWriter(capacity).u32(1);
        Bytes first = out.toBytes();

        assertThat(out.u8(2).toBytes().toHex()).isEqualTo("0100000002");
        assertThat(first.toHex()).isEqualTo("01000000");
    }

    @Test
    void blocksBetweenOtherFieldsAreWrittenAndHashedLikeTheirEncoding() {
        Bytes block = Bincode.encode(BLOCK);
        Bytes copied = new BincodeWriter().u8(1).bytes(block).bytes(block).u8(2).toBytes();

        BincodeWriter shared = new BincodeWriter().u8(1).block(BLOCK).block(BLOCK).u8(2);

        assertThat(shared.toBytes()).isEqualTo(copied);
        assertThat(shared.hash()).isEqualTo(Sha256.hash(copied));
        assertThat(Bincode.digest(BLOCK)).isEqualTo(Sha256.hash(block));
        assertThat(Bincode.size(BLOCK)).isEqualTo(block.length());
        assertThat(Bincode.decodeBlock(block)).isEqualTo(BLOCK);
    }

    @Test
    void aBlocksTransactionsAreEncodedOnceAndCannotChange() {
        List<Transaction> given = new ArrayList<>(List.of(PAYMENT));
        Block block = new Block(HEADER, given, List.of());
        Bytes encoding = BlockTransactions.of(block.transactions()).encoding();

        given.clear();

        assertThat(block.transactions()).containsExactly(PAYMENT);
        assertThat(BlockTransactions.of(block.transactions()).encoding()).isSameAs(encoding);
        assertThatThrownBy(() -> block.transactions().set(0, PAYMENT))
                .isInstanceOf(UnsupportedOperationException.class);
    }
}

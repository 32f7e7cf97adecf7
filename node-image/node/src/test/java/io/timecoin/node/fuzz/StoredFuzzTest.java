package io.timecoin.node.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.BincodeException;
import io.timecoin.node.consensus.ConsensusRecord;
import io.timecoin.node.consensus.ConsensusRecord.ReadResult;
import io.timecoin.node.crypto.Bytes;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;

/** Each stored binary value is either rejected or re-encodes to exactly the same bytes. */
@Tag("fuzz")
@Tag("slow")
class StoredFuzzTest {
    @FuzzTest(maxDuration = "30m")
    void anyImageIsABlockOrIsRefused(byte[] bytes) {
        check(Bytes.of(bytes), Bincode::decodeBlock, Bincode::encode);
    }

    @FuzzTest(maxDuration = "30m")
    void anyImageIsATransactionOrIsRefused(byte[] bytes) {
        check(Bytes.of(bytes), Bincode::decodeTransaction, Bincode::encode);
    }

    @FuzzTest(maxDuration = "30m")
    void anyImageIsAnOutputOrIsRefused(byte[] bytes) {
        check(Bytes.of(bytes), Bincode::decodeUtxo, Bincode::encode);
    }

    @FuzzTest(maxDuration = "30m")
    void anyImageIsAConsensusRecordOrIsRefused(byte[] bytes) {
        switch (ConsensusRecord.fromBytes(Bytes.of(bytes))) {
            case ReadResult.Restored(ConsensusRecord record) -> assertThat(record.toBytes()).isEqualTo(Bytes.of(bytes));
            case ReadResult.Corrupt(String sentence) -> assertThat(sentence).isNotBlank();
        }
    }

    private static <T> void check(Bytes image, Function<Bytes, T> decoder, Function<T, Bytes> encoder) {
        T value;
        try {
            value = decoder.apply(image);
        } catch (BincodeException refused) {
            assertThat(refused.getMessage()).isNotBlank();
            return;
        }
        assertThat(encoder.apply(value)).isEqualTo(image);
    }
}

package io.timecoin.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.bench.harness.ForgeChain;
import io.timecoin.bench.harness.ForgedPace;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.store.ChainVerifier;
import io.timecoin.node.store.ProgressListener;
import io.timecoin.node.store.StoreSummary;
import io.timecoin.node.store.backup.Backup;
import io.timecoin.node.store.verify.CopyVerdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ForgeChainTest {
    @Test
    void aVotersStorePassesEveryCheckOfARestoreAndHasTheNewestFormat(@TempDir Path folder) throws Exception {
        ForgeChain.main(new String[] {folder.toString(), "30", "ALL", "SCHEDULED"});

        Genesis genesis = Genesis.parse(Files.readString(folder.resolve("genesis.json")));
        ChainVerifier verifier = new ChainVerifier(genesis, new Ed25519(), Optional.empty(), List.of());
        Path last = folder.resolve(ForgeChain.voter(ForgeChain.VOTERS - 1));
        assertThat(Backup.assess(last, verifier, ProgressListener.NONE)).isEqualTo(new CopyVerdict.Verified(31));
        assertThat(StoreSummary.read(last).format()).isEqualTo(3);
    }

    @Test
    void extraBlocksFillTheSlotsAndOnlyTheScheduledOnesPay(@TempDir Path folder) throws Exception {
        ForgeChain.main(new String[] {folder.toString(), "250", "ALL", "EXTRA"});

        Genesis genesis = Genesis.parse(Files.readString(folder.resolve("genesis.json")));
        ChainVerifier verifier = new ChainVerifier(genesis, new Ed25519(), Optional.empty(), List.of());
        assertThat(Backup.assess(folder.resolve(ForgeChain.voter(0)), verifier, ProgressListener.NONE))
                .isEqualTo(new CopyVerdict.Verified(251));
        assertThat(genesis.schedule().slotNumber(Instant.now())).isEqualTo(2);
        assertThat(ForgedPace.EXTRA.rewardCoins(250)).isEqualTo(2L * ForgeChain.VOTERS);
    }
}

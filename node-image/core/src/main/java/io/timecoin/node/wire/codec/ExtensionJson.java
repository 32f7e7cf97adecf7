package io.timecoin.node.wire.codec;

import static io.timecoin.node.wire.codec.JsonNumbers.U64;
import static io.timecoin.node.wire.codec.JsonTypes.HASH;
import static io.timecoin.node.wire.codec.JsonTypes.list;

import io.timecoin.node.wire.ExtensionMessage;
import io.timecoin.node.wire.ExtensionMessage.CertifiedBlockData;
import io.timecoin.node.wire.ExtensionMessage.CertifiedBlocks;
import io.timecoin.node.wire.ExtensionMessage.ChainStatus;
import io.timecoin.node.wire.ExtensionMessage.CompactProposal;
import io.timecoin.node.wire.ExtensionMessage.GetBlockProposal;
import io.timecoin.node.wire.ExtensionMessage.GetCertifiedBlocks;
import io.timecoin.node.wire.ExtensionMessage.GetChainStatus;
import io.timecoin.node.wire.GenesisMessage;
import io.timecoin.node.wire.GenesisMessage.GenesisText;
import io.timecoin.node.wire.GenesisMessage.GetGenesis;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.WireLimits;
import io.timecoin.node.wire.codec.JsonVariants.Variant;
import java.util.List;

/** Defines the JSON encoding of {@link ExtensionMessage} and {@link GenesisMessage}. */
final class ExtensionJson {
    private static final JsonType<CertifiedBlockData> CERTIFIED_BLOCK =
            JsonStruct.named(f -> {
                var block = f.required("block", ChainJson.BLOCK, CertifiedBlockData::block);
                var certificate =
                        f.required(
                                "certificate",
                                ConsensusJson.BLOCK_COMMIT,
                                CertifiedBlockData::certificate);
                return row -> new CertifiedBlockData(row.get(block), row.get(certificate));
            });

    static final List<Variant<? extends Message>> KINDS =
            List.of(
                    JsonVariants.unit(new GetGenesis()),
                    JsonVariants.value(
                            GenesisText.class,
                            list(JsonTypes.text(WireLimits.TEXT), WireLimits.GENESIS_PARTS),
                            GenesisText::new,
                            GenesisText::parts),
                    JsonVariants.unit(new GetChainStatus()),
                    JsonVariants.fields(ChainStatus.class, chainStatus()),
                    JsonVariants.fields(GetCertifiedBlocks.class, getCertifiedBlocks()),
                    JsonVariants.value(
                            CertifiedBlocks.class,
                            list(CERTIFIED_BLOCK, WireLimits.BLOCKS),
                            CertifiedBlocks::new,
                            CertifiedBlocks::blocks),
                    JsonVariants.fields(GetBlockProposal.class, getBlockProposal()),
                    JsonVariants.fields(CompactProposal.class, compactProposal()));

    private ExtensionJson() {}

    private static JsonType<ChainStatus> chainStatus() {
        return JsonStruct.named(f -> {
            var height = f.required("height", U64, ChainStatus::height);
            var hash = f.required("head_hash", HASH, ChainStatus::headHash);
            var certificate =
                    f.optional("certificate", ConsensusJson.BLOCK_COMMIT, ChainStatus::certificate);
            var lowest = f.extra("lowest_height", U64, ChainStatus::lowestHeight);
            return row ->
                    new ChainStatus(
                            row.get(height), row.get(hash), row.get(certificate), row.get(lowest));
        });
    }

    private static JsonType<GetCertifiedBlocks> getCertifiedBlocks() {
        return JsonStruct.named(f -> {
            var start = f.required("start_height", U64, GetCertifiedBlocks::startHeight);
            var end = f.required("end_height", U64, GetCertifiedBlocks::endHeight);
            return row -> new GetCertifiedBlocks(row.get(start), row.get(end));
        });
    }

    private static JsonType<GetBlockProposal> getBlockProposal() {
        return JsonStruct.named(f -> {
            var height = f.required("height", U64, GetBlockProposal::height);
            var hash = f.required("block_hash", HASH, GetBlockProposal::blockHash);
            return row -> new GetBlockProposal(row.get(height), row.get(hash));
        });
    }

    private static JsonType<CompactProposal> compactProposal() {
        return JsonStruct.named(f -> {
            var outline =
                    f.required("outline", ConsensusJson.BLOCK_PROPOSAL, CompactProposal::outline);
            var txids =
                    f.required(
                            "txids",
                            list(HASH, WireLimits.BLOCK_TRANSACTIONS),
                            CompactProposal::txids);
            return row -> new CompactProposal(row.get(outline), row.get(txids));
        });
    }
}

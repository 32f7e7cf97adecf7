package io.timecoin.node.wire.codec;

import static io.timecoin.node.wire.codec.JsonField.extra;
import static io.timecoin.node.wire.codec.JsonField.field;
import static io.timecoin.node.wire.codec.JsonField.optional;
import static io.timecoin.node.wire.codec.JsonNumbers.U64;
import static io.timecoin.node.wire.codec.JsonStructs.struct;
import static io.timecoin.node.wire.codec.JsonTypes.HASH;
import static io.timecoin.node.wire.codec.JsonTypes.MEMBER_KEY_HEX;
import static io.timecoin.node.wire.codec.JsonTypes.SIGNATURE;
import static io.timecoin.node.wire.codec.JsonTypes.list;
import static io.timecoin.node.wire.codec.JsonVariants.unit;
import static io.timecoin.node.wire.codec.JsonVariants.variant;

import io.timecoin.node.masternode.Branch;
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
            struct(
                    CertifiedBlockData::new,
                    field("block", ChainJson.BLOCK, CertifiedBlockData::block),
                    field("certificate", ConsensusJson.BLOCK_COMMIT, CertifiedBlockData::certificate));

    private static final JsonType<Branch> BRANCH =
            struct(Branch::new, field("height", U64, Branch::height), field("first_set", U64, Branch::firstSet));

    private static final JsonType<ChainStatus> CHAIN_STATUS =
            struct(
                    ChainStatus::new,
                    field("height", U64, ChainStatus::height),
                    field("head_hash", HASH, ChainStatus::headHash),
                    optional("certificate", ConsensusJson.BLOCK_COMMIT, ChainStatus::certificate),
                    extra("lowest_height", U64, ChainStatus::lowestHeight),
                    extra("branch", BRANCH, ChainStatus::branch),
                    extra("rewinding_since", U64, ChainStatus::rewindingSince));

    private static final JsonType<GetCertifiedBlocks> GET_CERTIFIED_BLOCKS =
            struct(
                    GetCertifiedBlocks::new,
                    field("start_height", U64, GetCertifiedBlocks::startHeight),
                    field("end_height", U64, GetCertifiedBlocks::endHeight));

    private static final JsonType<GetBlockProposal> GET_BLOCK_PROPOSAL =
            struct(
                    GetBlockProposal::new,
                    field("height", U64, GetBlockProposal::height),
                    field("block_hash", HASH, GetBlockProposal::blockHash));

    private static final JsonType<CompactProposal> COMPACT_PROPOSAL =
            struct(
                    CompactProposal::new,
                    field("outline", ConsensusJson.BLOCK_PROPOSAL, CompactProposal::outline),
                    field("txids", list(HASH, WireLimits.BLOCK_TRANSACTIONS), CompactProposal::txids));

    private static final JsonType<ExtensionMessage.ExtraBlockRequest> BLOCK_REQUEST =
            struct(
                    ExtensionMessage.ExtraBlockRequest::new,
                    field("voter", MEMBER_KEY_HEX, ExtensionMessage.ExtraBlockRequest::voter),
                    field("height", U64, ExtensionMessage.ExtraBlockRequest::height),
                    field("signature", SIGNATURE, ExtensionMessage.ExtraBlockRequest::signature));

    static final List<Variant<? extends Message>> KINDS =
            List.of(
                    unit(new GetGenesis()),
                    variant(
                            GenesisText.class,
                            list(JsonTypes.text(WireLimits.TEXT), WireLimits.GENESIS_PARTS),
                            GenesisText::new,
                            GenesisText::parts),
                    unit(new GetChainStatus()),
                    variant(
                            ExtensionMessage.CompareHead.class,
                            HASH,
                            ExtensionMessage.CompareHead::new,
                            ExtensionMessage.CompareHead::headHash),
                    variant(ChainStatus.class, CHAIN_STATUS),
                    variant(GetCertifiedBlocks.class, GET_CERTIFIED_BLOCKS),
                    variant(
                            CertifiedBlocks.class,
                            list(CERTIFIED_BLOCK, WireLimits.BLOCKS),
                            CertifiedBlocks::new,
                            CertifiedBlocks::blocks),
                    variant(ExtensionMessage.ExtraBlockRequest.class, BLOCK_REQUEST),
                    variant(GetBlockProposal.class, GET_BLOCK_PROPOSAL),
                    variant(CompactProposal.class, COMPACT_PROPOSAL));

    private ExtensionJson() {}
}

package io.timecoin.node.wire.codec;

import static io.timecoin.node.wire.codec.JsonField.extra;
import static io.timecoin.node.wire.codec.JsonField.field;
import static io.timecoin.node.wire.codec.JsonNumbers.I64;
import static io.timecoin.node.wire.codec.JsonNumbers.U64;
import static io.timecoin.node.wire.codec.JsonStructs.struct;
import static io.timecoin.node.wire.codec.JsonTypes.HASH;
import static io.timecoin.node.wire.codec.JsonTypes.PUBLIC_KEY;
import static io.timecoin.node.wire.codec.JsonTypes.SIGNATURE;
import static io.timecoin.node.wire.codec.JsonTypes.list;
import static io.timecoin.node.wire.codec.JsonTypes.text;
import static io.timecoin.node.wire.codec.JsonVariants.unit;
import static io.timecoin.node.wire.codec.JsonVariants.variant;

import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.wire.MasternodeMessage;
import io.timecoin.node.wire.MasternodeMessage.GetMasternodes;
import io.timecoin.node.wire.MasternodeMessage.HeartbeatAttestation;
import io.timecoin.node.wire.MasternodeMessage.HeartbeatBroadcast;
import io.timecoin.node.wire.MasternodeMessage.MasternodeAnnouncement;
import io.timecoin.node.wire.MasternodeMessage.MasternodeInfo;
import io.timecoin.node.wire.MasternodeMessage.MasternodesResponse;
import io.timecoin.node.wire.MasternodeMessage.SlotCount;
import io.timecoin.node.wire.MemberNotice;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.PassOn;
import io.timecoin.node.wire.WireLimits;
import io.timecoin.node.wire.codec.JsonVariants.Variant;
import java.util.List;

/** Defines the JSON encoding of {@link MasternodeMessage}, {@link MemberNotice} and {@link PassOn}. */
final class MasternodeJson {
    private static final JsonType<String> ADDRESS = text(WireLimits.ADDRESS);

    private static final JsonType<MasternodeTier> TIER =
            JsonTypes.constant(MasternodeTier.class, MasternodeTier::wireName);

    private static final JsonType<MasternodeInfo> MASTERNODE_INFO =
            struct(
                    MasternodeInfo::new,
                    field("address", ADDRESS, MasternodeInfo::address),
                    field("reward_address", ADDRESS, MasternodeInfo::rewardAddress),
                    field("tier", TIER, MasternodeInfo::tier),
                    field("public_key", JsonTypes.MEMBER_KEY, MasternodeInfo::publicKey));

    private static final JsonType<SlotCount> SLOT_COUNT =
            struct(SlotCount::new, field("height", U64, SlotCount::height), field("missed", U64, SlotCount::missed));

    private static final JsonType<MasternodeAnnouncement> ANNOUNCEMENT =
            struct(
                    MasternodeAnnouncement::new,
                    field("address", ADDRESS, MasternodeAnnouncement::address),
                    field("reward_address", ADDRESS, MasternodeAnnouncement::rewardAddress),
                    field("tier", TIER, MasternodeAnnouncement::tier),
                    field("public_key", PUBLIC_KEY, MasternodeAnnouncement::publicKey));

    private static final JsonType<HeartbeatBroadcast> HEARTBEAT =
            struct(
                    HeartbeatBroadcast::new,
                    field("masternode_address", ADDRESS, HeartbeatBroadcast::masternodeAddress),
                    field("sequence_number", U64, HeartbeatBroadcast::sequenceNumber),
                    field("timestamp", I64, HeartbeatBroadcast::timestamp),
                    field("masternode_pubkey", JsonTypes.MEMBER_KEY, HeartbeatBroadcast::masternodePubkey),
                    field("signature", SIGNATURE, HeartbeatBroadcast::signature),
                    extra("slots", SLOT_COUNT, HeartbeatBroadcast::slots));

    private static final JsonType<HeartbeatAttestation> ATTESTATION =
            struct(
                    HeartbeatAttestation::new,
                    field("heartbeat_hash", HASH, HeartbeatAttestation::heartbeatHash),
                    field("witness_address", ADDRESS, HeartbeatAttestation::witnessAddress),
                    field("witness_pubkey", JsonTypes.MEMBER_KEY, HeartbeatAttestation::witnessPubkey),
                    field("witness_timestamp", I64, HeartbeatAttestation::witnessTimestamp),
                    field("signature", SIGNATURE, HeartbeatAttestation::signature));

    private static final JsonType<MemberNotice> NOTICE =
            struct(
                    MemberNotice::new,
                    field("author", JsonTypes.MEMBER_KEY_HEX, MemberNotice::author),
                    field("number", U64, MemberNotice::number),
                    field("address", ADDRESS, MemberNotice::address),
                    field("rules", JsonNumbers.U32, MemberNotice::rules),
                    field("signature", JsonTypes.SIGNATURE_HEX, MemberNotice::signature));

    static final List<Variant<? extends Message>> KINDS =
            List.of(
                    unit(new GetMasternodes()),
                    variant(MemberNotice.class, NOTICE),
                    variant(
                            PassOn.class,
                            list(JsonTypes.MEMBER_KEY_HEX, WireLimits.MASTERNODES),
                            PassOn::new,
                            PassOn::authors),
                    variant(
                            MasternodesResponse.class,
                            list(MASTERNODE_INFO, WireLimits.MASTERNODES),
                            MasternodesResponse::new,
                            MasternodesResponse::masternodes),
                    variant(MasternodeAnnouncement.class, ANNOUNCEMENT),
                    variant(HeartbeatBroadcast.class, HEARTBEAT),
                    variant(HeartbeatAttestation.class, ATTESTATION));

    private MasternodeJson() {}
}

package io.timecoin.node.wire.codec;

import static io.timecoin.node.wire.codec.JsonNumbers.I64;
import static io.timecoin.node.wire.codec.JsonNumbers.U64;
import static io.timecoin.node.wire.codec.JsonTypes.HASH;
import static io.timecoin.node.wire.codec.JsonTypes.PUBLIC_KEY;
import static io.timecoin.node.wire.codec.JsonTypes.SIGNATURE;
import static io.timecoin.node.wire.codec.JsonTypes.list;
import static io.timecoin.node.wire.codec.JsonTypes.text;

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
            JsonStruct.named(f -> {
                var address = f.required("address", ADDRESS, MasternodeInfo::address);
                var reward = f.required("reward_address", ADDRESS, MasternodeInfo::rewardAddress);
                var tier = f.required("tier", TIER, MasternodeInfo::tier);
                var key = f.required("public_key", PUBLIC_KEY, MasternodeInfo::publicKey);
                return row ->
                        new MasternodeInfo(
                                row.get(address), row.get(reward), row.get(tier), row.get(key));
            });

    private static final JsonType<SlotCount> SLOT_COUNT =
            JsonStruct.named(f -> {
                var height = f.required("height", U64, SlotCount::height);
                var missed = f.required("missed", U64, SlotCount::missed);
                return row -> new SlotCount(row.get(height), row.get(missed));
            });

    static final List<Variant<? extends Message>> KINDS =
            List.of(
                    JsonVariants.unit(new GetMasternodes()),
                    JsonVariants.fields(MemberNotice.class, notice()),
                    JsonVariants.value(
                            PassOn.class,
                            list(JsonTypes.MEMBER_KEY_HEX, WireLimits.MASTERNODES),
                            PassOn::new,
                            PassOn::authors),
                    JsonVariants.value(
                            MasternodesResponse.class,
                            list(MASTERNODE_INFO, WireLimits.MASTERNODES),
                            MasternodesResponse::new,
                            MasternodesResponse::masternodes),
                    JsonVariants.fields(MasternodeAnnouncement.class, announcement()),
                    JsonVariants.fields(HeartbeatBroadcast.class, heartbeat()),
                    JsonVariants.fields(HeartbeatAttestation.class, attestation()));

    private MasternodeJson() {}

    private static JsonType<MasternodeAnnouncement> announcement() {
        return JsonStruct.named(f -> {
            var address = f.required("address", ADDRESS, MasternodeAnnouncement::address);
            var reward =
                    f.required("reward_address", ADDRESS, MasternodeAnnouncement::rewardAddress);
            var tier = f.required("tier", TIER, MasternodeAnnouncement::tier);
            var key = f.required("public_key", PUBLIC_KEY, MasternodeAnnouncement::publicKey);
            return row ->
                    new MasternodeAnnouncement(
                            row.get(address), row.get(reward), row.get(tier), row.get(key));
        });
    }

    private static JsonType<HeartbeatBroadcast> heartbeat() {
        return JsonStruct.named(f -> {
            var address =
                    f.required(
                            "masternode_address", ADDRESS, HeartbeatBroadcast::masternodeAddress);
            var sequence = f.required("sequence_number", U64, HeartbeatBroadcast::sequenceNumber);
            var timestamp = f.required("timestamp", I64, HeartbeatBroadcast::timestamp);
            var key =
                    f.required(
                            "masternode_pubkey", PUBLIC_KEY, HeartbeatBroadcast::masternodePubkey);
            var signature = f.required("signature", SIGNATURE, HeartbeatBroadcast::signature);
            var slots = f.extra("slots", SLOT_COUNT, HeartbeatBroadcast::slots);
            return row ->
                    new HeartbeatBroadcast(
                            row.get(address),
                            row.get(sequence),
                            row.get(timestamp),
                            row.get(key),
                            row.get(signature),
                            row.get(slots));
        });
    }

    private static JsonType<HeartbeatAttestation> attestation() {
        return JsonStruct.named(f -> {
            var heartbeat = f.required("heartbeat_hash", HASH, HeartbeatAttestation::heartbeatHash);
            var address =
                    f.required("witness_address", ADDRESS, HeartbeatAttestation::witnessAddress);
            var key = f.required("witness_pubkey", PUBLIC_KEY, HeartbeatAttestation::witnessPubkey);
            var timestamp =
                    f.required("witness_timestamp", I64, HeartbeatAttestation::witnessTimestamp);
            var signature = f.required("signature", SIGNATURE, HeartbeatAttestation::signature);
            return row ->
                    new HeartbeatAttestation(
                            row.get(heartbeat),
                            row.get(address),
                            row.get(key),
                            row.get(timestamp),
                            row.get(signature));
        });
    }

    private static JsonType<MemberNotice> notice() {
        return JsonStruct.named(f -> {
            var author = f.required("author", JsonTypes.MEMBER_KEY_HEX, MemberNotice::author);
            var number = f.required("number", U64, MemberNotice::number);
            var address = f.required("address", ADDRESS, MemberNotice::address);
            var rules = f.required("rules", JsonNumbers.U32, MemberNotice::rules);
            var signature =
                    f.required("signature", JsonTypes.SIGNATURE_HEX, MemberNotice::signature);
            return row ->
                    new MemberNotice(
                            row.get(author),
                            row.get(number),
                            row.get(address),
                            row.get(rules),
                            row.get(signature));
        });
    }
}

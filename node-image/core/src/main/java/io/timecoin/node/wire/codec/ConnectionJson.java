package io.timecoin.node.wire.codec;

import static io.timecoin.node.wire.codec.JsonField.extra;
import static io.timecoin.node.wire.codec.JsonField.field;
import static io.timecoin.node.wire.codec.JsonField.optional;
import static io.timecoin.node.wire.codec.JsonNumbers.I64;
import static io.timecoin.node.wire.codec.JsonNumbers.U32;
import static io.timecoin.node.wire.codec.JsonNumbers.U64;
import static io.timecoin.node.wire.codec.JsonStructs.struct;
import static io.timecoin.node.wire.codec.JsonTypes.list;
import static io.timecoin.node.wire.codec.JsonTypes.text;
import static io.timecoin.node.wire.codec.JsonVariants.unit;
import static io.timecoin.node.wire.codec.JsonVariants.variant;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.wire.ConnectionMessage;
import io.timecoin.node.wire.ConnectionMessage.Ack;
import io.timecoin.node.wire.ConnectionMessage.GetPeers;
import io.timecoin.node.wire.ConnectionMessage.Handshake;
import io.timecoin.node.wire.ConnectionMessage.PeersResponse;
import io.timecoin.node.wire.ConnectionMessage.Ping;
import io.timecoin.node.wire.ConnectionMessage.Pong;
import io.timecoin.node.wire.ConnectionMessage.Refusal;
import io.timecoin.node.wire.ConnectionMessage.Version;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.NodeHello;
import io.timecoin.node.wire.WireLimits;
import io.timecoin.node.wire.codec.JsonVariants.Variant;
import java.util.List;

/** Defines the JSON encoding of {@link ConnectionMessage}. */
final class ConnectionJson {
    private static final JsonType<String> NAME = text(WireLimits.NAME);
    private static final JsonType<String> ADDRESS = text(WireLimits.ADDRESS);

    private static final JsonType<NodeHello> NODE_HELLO =
            struct(
                    ConnectionJson::nodeHello,
                    field("id", JsonTypes.NODE_ID_HEX, NodeHello::id),
                    field("public_key", JsonTypes.PUBLIC_KEY_HEX, NodeHello::publicKey),
                    field("start", I64, NodeHello::startMillis),
                    field("version", NAME, NodeHello::version),
                    field("genesis", JsonTypes.HASH_HEX, NodeHello::genesis),
                    field("capabilities", list(NAME, WireLimits.CAPABILITIES), NodeHello::capabilities),
                    field("nonce", JsonTypes.hex(NodeHello.NONCE_LENGTH), NodeHello::nonce),
                    field("name", NAME, NodeHello::name),
                    field("listen", ADDRESS, NodeHello::listenAddress));

    private static final JsonType<Handshake> HANDSHAKE =
            struct(
                    Handshake::new,
                    field("magic", JsonBytes.exactly(Handshake.MAGIC.length()), Handshake::magic),
                    field("protocol_version", U32, Handshake::protocolVersion),
                    field("network", NAME, Handshake::network),
                    extra("node", NODE_HELLO, Handshake::node));

    private static final JsonType<Refusal> REFUSAL =
            struct(
                    Refusal::new,
                    field("reason", NAME, Refusal::reason),
                    field("detail", text(WireLimits.REFUSAL), Refusal::detail));

    private static final JsonType<Ack> ACK =
            struct(
                    Ack::new,
                    field("message_type", NAME, Ack::messageType),
                    extra("node", NODE_HELLO, Ack::node),
                    extra("signature", JsonTypes.SIGNATURE_HEX, Ack::signature),
                    extra("refusal", REFUSAL, Ack::refusal));

    private static final JsonType<Ping> PING =
            struct(Ping::new, field("nonce", U64, Ping::nonce), field("timestamp", I64, Ping::timestamp));

    private static final JsonType<Pong> PONG =
            struct(Pong::new, field("nonce", U64, Pong::nonce), field("timestamp", I64, Pong::timestamp));

    private static final JsonType<Version> VERSION =
            struct(
                    Version::new,
                    field("version", NAME, Version::version),
                    field("commit_date", NAME, Version::commitDate),
                    field("commit_count", NAME, Version::commitCount),
                    field("protocol_version", U32, Version::protocolVersion),
                    field("network", NAME, Version::network),
                    field("listen_addr", ADDRESS, Version::listenAddr),
                    field("timestamp", I64, Version::timestamp),
                    field("capabilities", list(NAME, WireLimits.CAPABILITIES), Version::capabilities),
                    optional("wallet_address", ADDRESS, Version::walletAddress),
                    optional("genesis_hash", ADDRESS, Version::genesisHash));

    static final List<Variant<? extends Message>> KINDS =
            List.of(
                    variant(Handshake.class, HANDSHAKE),
                    variant(Ack.class, ACK),
                    variant(Ping.class, PING),
                    variant(Pong.class, PONG),
                    unit(new GetPeers()),
                    variant(
                            PeersResponse.class,
                            list(ADDRESS, WireLimits.PEERS),
                            PeersResponse::new,
                            PeersResponse::peers),
                    variant(Version.class, VERSION));

    private ConnectionJson() {}

    private static NodeHello nodeHello(
            NodeId id,
            PublicKey key,
            long start,
            String version,
            Hash genesis,
            List<String> capabilities,
            Bytes nonce,
            String name,
            String listen) {
        NodeHello hello = new NodeHello(key, start, version, genesis, capabilities, nonce, name, listen);
        if (!hello.id().equals(id)) {
            throw new IllegalArgumentException("the id is not the hash of the public key");
        }
        return hello;
    }
}

package io.timecoin.operator.controller;

import static io.timecoin.parsers.Parser.binary;
import static io.timecoin.parsers.Parser.hidden;
import static io.timecoin.parsers.Parser.text;

import io.timecoin.crds.v1alpha1.ImageReference;
import io.timecoin.crds.v1alpha1.Percent;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.TimeSpan;
import io.timecoin.node.backup.BlockId;
import io.timecoin.node.backup.BranchName;
import io.timecoin.node.backup.LogEntry;
import io.timecoin.node.backup.LogName;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PrivateKeyText;
import io.timecoin.operator.controller.objectstore.ObjectStoreException;
import io.timecoin.operator.platform.MasternodeKey;
import io.timecoin.operator.platform.NodeYaml;
import io.timecoin.operator.platform.kubernetes.Timestamps;
import io.timecoin.parsers.Parser;
import io.timecoin.parsers.ParsersContract;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** The parsers of the custom resource, the operator and the console. */
class OperatorParsersTest extends ParsersContract {
    @Override
    public List<Parser> parsers() {
        Parser.Reader<URI> page = hidden("io.timecoin.console.http.PageRequest", "of");
        return List.of(
                text("image", ImageReference::parse, "registry.example:5000/time/node:1.0.0@sha256:" + HEX),
                text("maxUnavailable", hidden("io.timecoin.crds.v1alpha1.MaxUnavailable", "parse"), "25%"),
                text("percentage", Percent::parse, "100%"),
                text("time span", TimeSpan::parse, "1h30m10s"),
                text(
                                "TimeNetwork",
                                TimeNetworkCodec::parse,
"""
apiVersion: time-coin.io/v1alpha1
kind: TimeNetwork
metadata: {name: a}
spec:
  image: time-node:1.0.0
  masternodes: [{name: free, tier: Free, replicas: 4}]
""")
                        .refusingWith(UncheckedIOException.class),
                text("key of a masternode", MasternodeKey::parse, PrivateKeyText.format(Bytes.fromHex(HEX))),
                text("settings of a node", NodeYaml::parse, "rpc:\n  listen: 127.0.0.1:1\npeers: [a, b]\n"),
                text("timestamp", Timestamps::parse, "2026-01-31T12:00:00Z"),
                text(
                        "request for a repair",
                        hidden("io.timecoin.operator.controller.jobs.RepairRequest", "parse"),
                        "free-0 restore backups/daily"),
                text(
                                "proxy",
                                hidden("io.timecoin.operator.controller.objectstore.EgressProxy", "parse"),
                                "http://proxy.example:3128")
                        .refusingWith(ObjectStoreException.class),
                text("URL of an object store", url -> location(url, "https://store.example"), "s3://bucket/a/b")
                        .refusingWith(ObjectStoreException.class),
                text("endpoint of an object store", endpoint -> location("s3://bucket", endpoint), "https://[::1]:9000")
                        .refusingWith(ObjectStoreException.class),
                text("request for a page", target -> page.read(URI.create("/a" + target)), "/%2Fb?c=1&d=%20"),
                binary(
                        "entry of a continuous backup",
                        LogEntry::fromBytes,
                        new LogEntry(
                                        new BranchName(0, HEX.substring(0, 16)),
                                        Optional.of(LogName.of(1, 1, Bytes.EMPTY, LogName.Kind.ENTRY)),
                                        new BlockId(1, Hash.ZERO),
                                        List.of(new LogEntry.LoggedBlock(Hash.ZERO, Bytes.utf8("a"), Bytes.utf8("b"))),
                                        List.of(
                                                new LogEntry.LoggedPayment(
                                                        Hash.ZERO, Bytes.utf8("c"), Bytes.utf8("d"))),
                                        Optional.empty(),
                                        true)
                                .toBytes()),
                text("name in a log", LogName::parse, "000000000412-1793502000000-0123456789abcdef.log"),
                binary(
                        "manifest of a backup",
                        hidden("io.timecoin.operator.controller.objectstore.Manifest", "parse", Hash.fromHex(HEX)),
                        Bytes.utf8(
"""
{"format": 1, "genesis": "%1$s", "height": 1, "head": "%1$s", "files": [{"name": "a", "bytes": 1, "sha256": "%1$s"}]}
"""
                                        .formatted(HEX))),
                text(
                        "line of an event",
                        hidden("io.timecoin.console.page.EventLine", "parse"),
                        "12:00:00 WaveStarted: a wave"));
    }

    private static void location(String url, String endpoint) throws Exception {
        Optional<?> none = Optional.empty();
        hidden(
                        "io.timecoin.operator.controller.objectstore.Location",
                        "parse",
                        Optional.of(endpoint),
                        none,
                        none,
                        false,
                        none)
                .read(url);
    }
}

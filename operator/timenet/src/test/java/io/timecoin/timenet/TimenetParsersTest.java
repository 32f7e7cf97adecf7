package io.timecoin.timenet;

import static io.timecoin.parsers.Parser.file;
import static io.timecoin.parsers.Parser.hidden;
import static io.timecoin.parsers.Parser.text;

import io.timecoin.cli.CommandException;
import io.timecoin.parsers.Parser;
import io.timecoin.parsers.ParsersContract;
import io.timecoin.timenet.image.Architecture;
import io.timecoin.timenet.kubernetes.kubeconfig.Kubeconfigs;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The parsers that only the command line has. */
class TimenetParsersTest extends ParsersContract {
    private static final String NO_PROXY = "*.a.example:443, .b.example,172.16.0.0/12,[::1]:80";
    private static final String KUBECONFIG =
"""
current-context: a
contexts: [{name: a, context: {cluster: a, user: a}}, {name: direct, context: {cluster: direct}}]
clusters:
- {name: a, cluster: {server: "https://[::1]:6443", tls-server-name: a.example, proxy-url: "socks5://proxy.example"}}
- {name: direct, cluster: {server: cluster.example}}
users: [{name: a, user: {token: b}}]
""";

    @Override
    public List<Parser> parsers() {
        Parser.Reader<Map<String, String>> proxies =
                hidden("io.timecoin.timenet.container.ProxySettings", "properties");
        return List.of(
                text(
                        "manifest",
                        hidden("io.timecoin.timenet.platform.ManifestObjects", "parse", "a.yaml"),
                        "kind: TimeNetwork\nspec: {image: a}\n---\nkind: Secret\nmetadata: {name: a}\n"),
                text("architecture", Architecture::parse, "linux/arm64").refusingWith(CommandException.class),
                text(
                                "advertised host",
                                hidden("io.timecoin.timenet.local.state.AdvertisedHost", "parse"),
                                "node.example")
                        .refusingWith(CommandException.class),
                text("size of a terminal", hidden("io.timecoin.cli.Screen$Size", "parse"), "24 80"),
                text(
                        "status of a process",
                        hidden("io.timecoin.cli.context.ProcessStat", "parse"),
                        "7 (a b) S 1 7 7 0 -1 4194560 9 0 0 0 5 3 0 0 20 0 30 0 88210 1 1\n"),
                text(
                        "proxy of registries",
                        proxy -> proxies.read(Map.of("HTTPS_PROXY", proxy)),
                        "http://a:%41@proxy.example:3128"),
                text(
                        "exceptions from the proxy of registries",
                        list -> proxies.read(Map.of("HTTPS_PROXY", "proxy.example", "NO_PROXY", list)),
                        NO_PROXY),
                kubeconfig(),
                text("exceptions from the proxy of clusters", TimenetParsersTest::loadWithExceptions, NO_PROXY)
                        .refusingWith(CommandException.class));
    }

    /** Loading a kubeconfig runs no plugin and contacts nothing. */
    private static Parser kubeconfig() {
        return file("kubeconfig", path -> Kubeconfigs.load(List.of(path), Optional.empty(), Map.of()), KUBECONFIG)
                .refusingWith(CommandException.class);
    }

    private static void loadWithExceptions(String list) throws Exception {
        Map<String, String> environment = Map.of("HTTPS_PROXY", "proxy.example", "NO_PROXY", list);
        Parser loader =
                file("", path -> Kubeconfigs.load(List.of(path), Optional.of("direct"), environment), KUBECONFIG);
        loader.reader().read(loader.example());
    }
}

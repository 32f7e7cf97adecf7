package io.timecoin.timenet;

import static io.timecoin.parsers.Parser.hidden;
import static io.timecoin.parsers.Parser.text;

import io.timecoin.cli.CommandException;
import io.timecoin.parsers.Parser;
import io.timecoin.parsers.ParsersContract;
import io.timecoin.timenet.image.Architecture;
import java.util.List;

/** The parsers that only the command line has. */
class TimenetParsersTest extends ParsersContract {
    @Override
    public List<Parser> parsers() {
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
                text("size of a terminal", hidden("io.timecoin.cli.Screen$Size", "parse"), "24 80"));
    }
}

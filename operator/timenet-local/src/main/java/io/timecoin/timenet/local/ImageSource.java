package io.timecoin.timenet.local;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.ProcessRecord;
import io.timecoin.cli.context.Processes;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.cli.context.StateLock;
import io.timecoin.crds.v1alpha1.ImageReference;
import io.timecoin.timenet.image.Build;
import io.timecoin.timenet.image.Distribution;
import io.timecoin.timenet.image.Image;
import io.timecoin.timenet.image.ImageBuild;
import io.timecoin.timenet.image.ImageStore;
import io.timecoin.timenet.image.StartupCache;
import io.timecoin.timenet.image.TrainedCaches;
import io.timecoin.timenet.image.Training;
import io.timecoin.timenet.local.process.RevisionStore;
import io.timecoin.timenet.local.process.RevisionTemplate;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.Networks;
import io.timecoin.timenet.state.NodeFolder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds local node images, and builds missing or outdated ones from the checkout. */
public record ImageSource(CliContext context) {
    /**
     * Returns an image, building it from the checkout if needed. Warns if its tag is misleading.
     *
     * <p>The tag of the checkout's version is rebuilt when the checkout changes, unless a network has run it: that
     * network must find the same image when it restarts or rolls back.
     */
    public Image require(ImageReference name) {
        Optional<Build> checkout = checkoutBuild();
        Image image = usable(name, checkout).orElseGet(() -> provide(name, checkout));
        checkout.flatMap(build ->
                        build.noticeAbout(
                                name, image.manifest().recordedBuild(), "timenet upgrade --image " + nameFor(build)))
                .ifPresent(context.terminal()::printErr);
        return image;
    }

    /** Returns the name for which {@link #require} yields the checkout's node; empty without a checkout. */
    public Optional<ImageReference> ofCheckout() {
        return checkoutBuild().map(this::nameFor);
    }

    private Optional<Build> checkoutBuild() {
        return context.checkout().map(Distribution::ofCheckout).map(Distribution::build);
    }

    private ImageReference nameFor(Build build) {
        boolean taken =
                usable(build.image(), Optional.of(build))
                        .filter(image -> !build.isIn(image.manifest().recordedBuild()))
                        .isPresent();
        return taken ? build.uniqueImage() : build.image();
    }

    private Optional<Image> usable(ImageReference name, Optional<Build> checkout) {
        return ImageStore.of(context)
                .find(name)
                .filter(image -> checkout.filter(build -> isReplaceable(image, name, build)).isEmpty());
    }

    private boolean isReplaceable(Image image, ImageReference name, Build checkout) {
        return name.equals(checkout.image())
                && !checkout.isIn(image.manifest().recordedBuild())
                && Networks.of(context).all().stream().noneMatch(network -> hasRun(network, name))
                && Processes.runningFrom(image.folder()).isEmpty();
    }

    private static boolean hasRun(NetworkFolder network, ImageReference image) {
        return StateFiles.entries(network.revisions()).stream()
                .flatMap(file -> StateFiles.read(file, RevisionTemplate.class).stream())
                .anyMatch(template -> template.image().equals(image.toString()));
    }

    private Image provide(ImageReference name, Optional<Build> checkout) {
        ImageStore store = ImageStore.of(context);
        try (StateLock _ = store.lockMissing()) {
            return usable(name, checkout)
                    .or(() -> store.find(name).map(outdated -> rebuild(name, outdated)))
                    .orElseGet(() -> buildMissing(name));
        }
    }

    private Image rebuild(ImageReference name, Image outdated) {
        context.terminal().printErr("image " + name + " holds another build and no network uses it: replacing it");
        return build(name, ImageBuild.settingsOf(outdated.manifest()));
    }

    private Image buildMissing(ImageReference name) {
        unavailability(name)
                .ifPresent(why -> {
                    throw why;
                });
        context.terminal().printErr("image " + name + " is not there yet");
        return build(name, Map.of());
    }

    /** Returns the error if an image neither exists nor can be built. Builds nothing. */
    Optional<CommandException> unavailability(ImageReference name) {
        if (name.isDigest()) {
            return Optional.of(
                    CommandException.badInput(
                            "%s is named by a digest, which only a cluster can pull; on this machine use name:tag"
                                    .formatted(name)));
        }
        boolean isThere = ImageStore.of(context).find(name).isPresent();
        return isThere || (name.name().equals(Distribution.REPOSITORY) && context.checkout().isPresent())
                ? Optional.empty()
                : Optional.of(
                        CommandException.notFound(
                                ("there is no image %1$s on this machine. If it was built elsewhere, test it with"
                                                + " timenet check --image %1$s, or run it on a cluster; timenet image"
                                                + " build would give its name to the code of this checkout")
                                        .formatted(name)));
    }

    /** Builds an image with these node settings baked in. */
    public Image build(ImageReference name, Map<String, String> settings) {
        Path checkout = context.requireCheckout();
        context.terminal().printErr("building image " + name + " from " + checkout);
        Training training =
                new TrainedCaches(
                        ImageStore.of(context).root().resolve(".caches"),
                        new StartupCache(context.java(), context.terminal()::printErr));
        return new ImageBuild(ImageStore.of(context), Distribution.ofCheckout(checkout), training, context.clock())
                .build(name, settings);
    }

    /** Lists the masternodes that are running an image, as {@code network/masternode}. */
    public List<String> usersOf(ImageReference image) {
        return Networks.of(context).all().stream()
                .flatMap(network ->
                        network.nodes().stream()
                                .filter(node -> runs(network, node, image))
                                .map(node -> network.name() + "/" + node.name()))
                .toList();
    }

    private static boolean runs(NetworkFolder network, NodeFolder node, ImageReference image) {
        return node.running()
                .flatMap(_ -> node.process())
                .map(ProcessRecord::revision)
                .flatMap(id -> new RevisionStore(network).find(id))
                .filter(template -> ImageReference.parse(template.image()).equals(image))
                .isPresent();
    }
}

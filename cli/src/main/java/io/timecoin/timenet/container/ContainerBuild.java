package io.timecoin.timenet.container;

import io.timecoin.cli.machine.Machine;
import io.timecoin.crds.v1alpha1.ImageReference;
import io.timecoin.timenet.image.Build;
import io.timecoin.timenet.image.Distribution;
import io.timecoin.timenet.image.ImageBuild;
import io.timecoin.timenet.image.ImageStore;
import io.timecoin.timenet.image.Processor;
import io.timecoin.timenet.image.TrainedCaches;
import io.timecoin.timenet.image.Training;
import io.timecoin.timenet.local.TrainingRun;
import io.timecoin.timenet.testnet.TestnetLayout;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Makes container images of a checkout's node and operator.
 *
 * @param checkout as built by Maven
 * @param work folder that keeps what many images share
 * @param say tells a person what takes long
 */
public record ContainerBuild(Path checkout, Path work, Clock clock, Consumer<String> say) {
    /** What images of the operator are called in {@code manifests/operator}. */
    public static final String OPERATOR = "time-operator";

    /** What pushed images stand on unless told otherwise. */
    public static final String JAVA = "eclipse-temurin:25-jre";

    /** From the checkout of a machine. */
    public static ContainerBuild on(Machine machine) {
        return new ContainerBuild(
                machine.requireCheckout(),
                ImageStore.of(machine).root().resolve(".containers"),
                machine.clock(),
                machine.terminal()::say);
    }

    /** Whether a name is that of a whole test network in one container. */
    public static boolean isTestnet(ImageReference name) {
        return name.name().endsWith(TestnetLayout.REPOSITORY);
    }

    /** Whether a name is that of an operator. */
    public static boolean isOperator(ImageReference name) {
        return name.name().endsWith(OPERATOR);
    }

    /** The checkout's build of the program in an image. */
    public Build buildOf(ImageReference name) {
        if (!isOperator(name)) {
            return Distribution.ofCheckout(checkout).build();
        }
        OperatorProgram program = OperatorProgram.ofCheckout(checkout, Processor.here());
        return Build.of(Distribution.commit(checkout), program.jars(), program.jvmFlags());
    }

    /**
     * Writes an image as an archive. On Linux it stands on nothing and brings this machine's Java and C libraries.
     *
     * @param settings baked into it
     * @param base an image with a Java, on which it stands where this machine has no parts for Linux
     */
    public void archive(ImageReference name, Map<String, String> settings, String base, Path file)
            throws IOException {
        if (!Processor.here().isThisMachine()) {
            say.accept("this machine does not run Linux, so the image is based on " + base);
            writer(new Base.Jre(base), Processor.here())
                    .archive(untrained(name, settings, Processor.here()), file);
            return;
        }
        JavaRuntime runtime = JavaRuntime.linkedIn(work, say);
        ContainerImage image =
                isOperator(name)
                        ? trainedOperator(name, settings, runtime)
                        : node(
                                name,
                                settings,
                                Distribution.ofCheckout(checkout),
                                new TrainedCaches(
                                        runtime.caches(),
                                        new TrainingRun(runtime.java(), clock, say)),
                                isTestnet(name)
                                        ? new TestnetTraining(runtime, say).cacheOf(checkout)
                                        : Optional.empty());
        writer(new Base.Scratch(runtime), Processor.here()).archive(image, file);
    }

    /**
     * Pushes an image to the registry that its name begins with.
     *
     * @param base an image with a Java, on which it stands
     */
    public void push(ImageReference name, Map<String, String> settings, String base)
            throws IOException {
        writer(new Base.Jre(base), Processor.here())
                .push(untrained(name, settings, Processor.here()), name);
    }

    /** Pulls the base image of a release for one processor, so that a missing one fails before other work begins. */
    public void pullBase(String base, Processor processor) throws IOException {
        writer(new Base.Jre(base), processor).pullBase();
    }

    /**
     * Writes the image of a release for one processor: the same for the same sources, and so without a trained cache.
     *
     * @param index names all of them; the image has its version
     * @param base an image with a Java for it
     * @param archive where it goes; it is pushed where there is none
     */
    public void release(ImageIndex index, Processor processor, String base, Optional<Path> archive)
            throws IOException {
        ContainerImage image = untrained(index.name(), Map.of(), processor);
        ContainerWriter writer = writer(new Base.Jre(base), processor);
        if (archive.isPresent()) {
            writer.archive(image, archive.get());
        } else {
            writer.push(image, index.imageFor(processor.label()));
        }
    }

    /** For a base with a Java: a cache holds only for the Java that trained it, and that of the base is not here. */
    private ContainerImage untrained(
            ImageReference name, Map<String, String> settings, Processor processor)
            throws IOException {
        return isOperator(name)
                ? operator(
                        name,
                        settings,
                        OperatorProgram.ofCheckout(checkout, processor),
                        Optional.empty())
                : node(
                        name,
                        settings,
                        Distribution.ofCheckout(checkout).with(processor.natives(checkout)),
                        Training.NONE,
                        Optional.empty());
    }

    private ContainerImage trainedOperator(
            ImageReference name, Map<String, String> settings, JavaRuntime runtime)
            throws IOException {
        OperatorProgram program = OperatorProgram.ofCheckout(checkout, Processor.here());
        return operator(
                name,
                settings,
                program,
                new OperatorTraining(runtime, clock, say).cacheOf(program));
    }

    private ContainerImage operator(
            ImageReference name,
            Map<String, String> settings,
            OperatorProgram program,
            Optional<Path> cache)
            throws IOException {
        return OperatorImage.of(name, settings, checkout, program, cache);
    }

    private ContainerImage node(
            ImageReference name,
            Map<String, String> settings,
            Distribution distribution,
            Training training,
            Optional<Path> testnetCache)
            throws IOException {
        ImageBuild build =
                new ImageBuild(
                        new ImageStore(work.resolve("nodes")), distribution, training, clock);
        return isTestnet(name)
                ? TestnetImage.of(
                        name, settings, build.build(name, Map.of()), checkout, testnetCache)
                : NodeImage.of(name, build.build(name, settings));
    }

    private ContainerWriter writer(Base base, Processor processor) {
        return new ContainerWriter(base, processor, work.resolve("layers"), clock);
    }
}

package io.timecoin.operator.controller.jobs;

import com.exceptionfactory.jagged.RecipientStanzaWriter;
import com.exceptionfactory.jagged.framework.armor.ArmoredEncryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesListBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.timecoin.operator.controller.apply.DesiredObject;
import io.timecoin.operator.platform.kubernetes.Labels;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;

/**
 * The objects without which a backup cannot continue its chain, as a file that {@code age --decrypt | gunzip | kubectl
 * create -f -} brings back in any namespace of any cluster. Compression keeps 1,000 nodes within a ConfigMap.
 *
 * @param objects without what ties them to their cluster
 * @param recipients public keys of age, each of whose private keys opens the file
 */
record KeyBundle(List<HasMetadata> objects, List<String> recipients) {
    private static final String OWN_PREFIX = "time-coin.io/";
    private static final KubernetesSerialization KUBERNETES = new KubernetesSerialization();

    /** Copies live objects, with only the operator's own labels and annotations. */
    static KeyBundle of(List<? extends HasMetadata> live, List<String> recipients) {
        return new KeyBundle(live.stream().map(KeyBundle::portable).toList(), recipients);
    }

    private static HasMetadata portable(HasMetadata live) {
        Map<String, String> labels = new TreeMap<>(live.getMetadata().getLabels());
        labels.keySet().removeIf(key -> !key.startsWith(OWN_PREFIX) && !key.equals(Labels.MANAGED_BY));
        Map<String, String> annotations = new TreeMap<>(live.getMetadata().getAnnotations());
        annotations.keySet().removeIf(key -> !key.startsWith(OWN_PREFIX) || key.equals(Labels.UNUSED_KEY));
        HasMetadata copy = KUBERNETES.clone(live);
        copy.setMetadata(
                new ObjectMetaBuilder()
                        .withName(live.getMetadata().getName())
                        .withLabels(labels)
                        .withAnnotations(annotations)
                        .build());
        return copy;
    }

    /** Returns a hash of the content and the recipients. The file itself differs with each encryption. */
    String fingerprint() {
        return DesiredObject.hashOf(Map.of("objects", objects, "recipients", recipients));
    }

    /**
     * Returns the file, in ASCII armor.
     *
     * @throws IllegalArgumentException if a recipient is no public key
     */
    String encrypt() {
        List<RecipientStanzaWriter> writers = recipients.stream().map(KeyBundle::writerFor).toList();
        String list = KUBERNETES.asJson(new KubernetesListBuilder().withItems(objects).build());
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (OutputStream out =
                new GZIPOutputStream(
                        Channels.newOutputStream(
                                new ArmoredEncryptingChannelFactory()
                                        .newEncryptingChannel(Channels.newChannel(file), writers)))) {
            out.write(list.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalArgumentException(
                    "the keys cannot be encrypted to %s (%s)".formatted(String.join(", ", recipients), e.getMessage()),
                    e);
        }
        return file.toString(StandardCharsets.US_ASCII);
    }

    private static RecipientStanzaWriter writerFor(String recipient) {
        try {
            return X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(recipient);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "%s is no public key of age, and may be mistyped".formatted(recipient), e);
        }
    }
}

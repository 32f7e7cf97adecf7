package io.timecoin.operator.rollout.network;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.timecoin.crds.v1alpha1.ImageReference;
import io.timecoin.crds.v1alpha1.spec.ImagePullPolicy;
import io.timecoin.crds.v1alpha1.spec.MasternodePool;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies the image and settings that masternodes run. The platform keeps the whole template under the ID as long as
 * a masternode or {@code status.stable} refers to it.
 *
 * @param id a deterministic hash of the parts of the spec whose change needs a restart
 * @param version the image's tag, which its nodes report if it is a version
 */
public record Revision(String id, String image, String version) {

    /** Tags that name a version, such as 1.2.3 or 1.2.3-rc.1; the group is its numbers. */
    private static final Pattern VERSION = Pattern.compile("([0-9]+(?:[.][0-9]+)+)(?:[-_].*)?");

    /** Hex digits of an ID: short enough for names and labels, long enough for the revisions of one network. */
    private static final int ID_DIGITS = 10;

    /** Pool fields that restart no masternode: they scale, expand a volume online, or only affect registrations. */
    private static final List<String> POOL_PARTS_WITHOUT_RESTART = List.of("replicas", "storage", "collateralAddress");

    private static final JsonMapper CANONICAL =
            JsonMapper.builder()
                    .addModule(new JavaTimeModule())
                    .enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
                    .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                    .defaultPropertyInclusion(
                            JsonInclude.Value.construct(JsonInclude.Include.NON_EMPTY, JsonInclude.Include.NON_NULL))
                    .build();

    /** Hashes the image and pull settings, the pools without their size, {@code rpc.tls} and {@code restartAt}. */
    public static Revision of(TimeNetworkSpec spec) {
        return of(spec, spec.image());
    }

    /** Returns the revision that the spec would have with another image. */
    public static Revision of(TimeNetworkSpec spec, String image) {
        return of(hash(partsOf(spec).put("image", image)), image);
    }

    /** Returns the revision with a known ID, such as that of {@code status.stable}. */
    public static Revision of(String id, String image) {
        return new Revision(id, image, ImageReference.parse(image).tag());
    }

    /**
     * Whether a node of this revision may report a version. A tag that names a version may add a suffix to it ({@code
     * 1.2.3-corp.1}) or leave out its last numbers ({@code 1.2}). A digest, or any other tag such as {@code stable},
     * allows every version.
     */
    public boolean mayReport(String reported) {
        Matcher tag = VERSION.matcher(version);
        return !tag.matches()
                || version.equals(reported)
                || version.startsWith(reported + "-")
                || version.startsWith(reported + "_")
                || reported.startsWith(tag.group(1) + ".");
    }

    static ObjectNode partsOf(TimeNetworkSpec spec) {
        ObjectNode parts = CANONICAL.createObjectNode();
        parts.put("image", spec.image());
        parts.put("restartAt", spec.rollout().restartAt());
        if (spec.imagePullPolicy() != ImagePullPolicy.IF_NOT_PRESENT) {
            // The default is omitted, so that existing specs keep their revision ID.
            parts.put("imagePullPolicy", spec.imagePullPolicy().name());
        }
        Optional.ofNullable(spec.rpc().tls()).ifPresent(tls -> parts.put("rpcTls", tls.secretName()));
        parts.set("imagePullSecrets", CANONICAL.valueToTree(spec.imagePullSecrets()));
        ArrayNode pools = parts.putArray("pools");
        spec.masternodes().stream()
                .sorted(Comparator.comparing(MasternodePool::name))
                .forEach(pool -> pools.add(partsOf(pool)));
        return parts;
    }

    private static ObjectNode partsOf(MasternodePool pool) {
        ObjectNode parts = CANONICAL.valueToTree(pool);
        return parts.remove(POOL_PARTS_WITHOUT_RESTART);
    }

    /** Hashes a JSON value in its canonical form. */
    static String hash(JsonNode parts) {
        try {
            return hash(CANONICAL.writeValueAsString(parts));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a JSON tree is text", e);
        }
    }

    static String hash(String text) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest, 0, ID_DIGITS / 2);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}

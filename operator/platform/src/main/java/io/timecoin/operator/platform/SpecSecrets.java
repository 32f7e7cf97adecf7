package io.timecoin.operator.platform;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.api.text.SecretMask;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the secrets that were written into a spec, such as a token in place of the name of its Secret. */
public final class SpecSecrets {
    /** Fields with hashes, IDs and names of masternodes, which may look like tokens and which messages must name. */
    private static final Set<String> IDENTIFIERS =
            Set.of("endorse", "forgetPayments", "genesisHash", "hash", "id", "recovery", "hibernate");

    private static final Pattern SECRET_VARIABLE = Pattern.compile("(?i).*(PASSWORD|PASSPHRASE|SECRET|TOKEN|_KEY)");

    /** A shorter value, such as {@code true}, would also be masked where it is an ordinary word. */
    private static final int MIN_VALUE_LENGTH = 8;

    private SpecSecrets() {}

    /** Returns the mask for messages about these networks. */
    public static SecretMask of(TimeNetwork... networks) {
        return SecretMask.ofSecrets(
                Stream.of(networks).flatMap(network -> in(TimeNetworkCodec.toTree(network).path("spec"))).toList());
    }

    private static Stream<String> in(JsonNode value) {
        if (value.isTextual()) {
            return Stream.of(value.asText()).filter(SecretMask::looksSecret);
        }
        if (value.isArray()) {
            return value.valueStream().flatMap(SpecSecrets::in);
        }
        boolean isPool = value.has("tier");
        Stream<String> variable =
                Stream.of(value.path("value").asText())
                        .filter(text ->
                                text.length() >= MIN_VALUE_LENGTH
                                        && SECRET_VARIABLE.matcher(value.path("name").asText()).matches());
        return Stream.concat(
                variable,
                value.propertyStream()
                        .filter(field ->
                                !IDENTIFIERS.contains(field.getKey()) && !(isPool && field.getKey().equals("name")))
                        .flatMap(field -> in(field.getValue())));
    }
}

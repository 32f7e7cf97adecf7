package io.timecoin.operator.platform;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.api.text.SecretMask;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;

/** Removes the secrets of a spec from the sentences of its status, which reach alerts, chats and pipelines. */
public final class MaskedStatus {
    private MaskedStatus() {}

    /** Returns the status itself if it quotes no secret. */
    public static TimeNetworkStatus of(TimeNetworkStatus status, SecretMask secrets) {
        TimeNetwork holder = new TimeNetwork();
        holder.setStatus(status);
        JsonNode tree = TimeNetworkCodec.toTree(holder);
        return mask(tree, secrets) ? TimeNetworkCodec.fromTree(tree).getStatus() : status;
    }

    /** Returns whether anything has changed. A text without a space is a name or an ID, on which decisions depend. */
    private static boolean mask(JsonNode node, SecretMask secrets) {
        boolean isChanged = false;
        if (node instanceof ObjectNode object) {
            for (var field : object.properties()) {
                String text = field.getValue().asText();
                String masked = text.contains(" ") ? secrets.apply(text) : text;
                if (!masked.equals(text)) {
                    field.setValue(object.textNode(masked));
                    isChanged = true;
                }
            }
        }
        for (JsonNode child : node) {
            isChanged |= mask(child, secrets);
        }
        return isChanged;
    }
}

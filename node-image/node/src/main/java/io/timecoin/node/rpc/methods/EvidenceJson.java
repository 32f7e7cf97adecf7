package io.timecoin.node.rpc.methods;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.node.certificate.commit.Vote;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.evidence.Evidence;
import io.timecoin.node.rpc.http.Json;
import java.util.Locale;

/** Renders double-signing evidence for {@code getevidence}: the signer, and what the two signatures cover. */
final class EvidenceJson {
    private EvidenceJson() {}

    static ObjectNode of(Evidence evidence) {
        ObjectNode json =
                Json.object()
                        .put("signed_twice", evidence.kind().name().toLowerCase(Locale.ROOT))
                        .put("node_id", NodeId.of(evidence.signer()).toHex())
                        .put("public_key", evidence.signer().toHex());
        return switch (evidence) {
            case Evidence.TwoVotes(Vote first, Vote second) ->
                    both(
                            json.put("height", first.height())
                                    .put("round", first.round())
                                    .put("phase", first.phase().name().toLowerCase(Locale.ROOT)),
                            of(first),
                            of(second));
            case Evidence.TwoProposals two ->
                    both(json.put("height", two.height()).put("round", two.round()), of(two.first()), of(two.second()));
            case Evidence.TwoApprovals two ->
                    both(json.put("output", two.output().toString()), of(two.first()), of(two.second()));
        };
    }

    private static ObjectNode both(ObjectNode json, ObjectNode first, ObjectNode second) {
        json.set("first", first);
        json.set("second", second);
        return json;
    }

    private static ObjectNode of(Vote vote) {
        return Json.object()
                .put("block", vote.block().map(Hash::toHex).orElse(null))
                .put("utxo", vote.utxo().toHex())
                .put("signature", hex(vote.signature()));
    }

    private static ObjectNode of(Evidence.SignedBlock signed) {
        ObjectNode json = Json.object().put("block", signed.block().toHex()).put("content", signed.content().toHex());
        signed.validRound().ifPresent(round -> json.put("valid_round", round));
        return json.put("signature", hex(signed.signature()));
    }

    private static ObjectNode of(Evidence.ApprovedSpend spend) {
        return Json.object()
                .put("txid", spend.approval().txid().toHex())
                .put("hex", Bincode.encode(spend.transaction()).toHex())
                .put("certificate", spend.approval().toBytes().toHex());
    }

    private static String hex(Signature signature) {
        return signature.bytes().toHex();
    }
}

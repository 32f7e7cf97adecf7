package io.timecoin.node.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.node.Vectors;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.X509EncodedKeySpec;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class Ed25519Test {
    private static final Bytes MESSAGE = Bytes.utf8("message");

    private final Ed25519 ed25519 = new Ed25519();

    @ParameterizedTest
    @MethodSource("keys")
    void aSeedHasThePublicKeyOfTheReference(JsonNode vector) {
        Signer signer = ed25519.signer(Bytes.fromHex(text(vector, "secret_seed_hex")));

        assertThat(signer.publicKey().toHex()).isEqualTo(text(vector, "public_key_hex"));
        assertThat(ed25519.verify(signer.publicKey(), MESSAGE, signer.sign(MESSAGE))).isTrue();
    }

    @ParameterizedTest
    @MethodSource("signed")
    void aSignatureIsThatOfTheReference(JsonNode vector) {
        Signer signer = ed25519.signer(seed(vector.required("key_seed_byte").intValue()));
        Bytes message = Bytes.fromHex(text(vector, "signed_bytes_hex"));

        Signature signature = signer.sign(message);

        assertThat(signature.toHex()).isEqualTo(text(vector, "signature_hex"));
        assertThat(ed25519.verify(signer.publicKey(), message, signature)).isTrue();
    }

    @Test
    void aKeyThatWasReadBeforeHoldsForItsOwnSignaturesAlone() {
        List<Signer> signers =
                IntStream.range(0, Ed25519.CACHED_KEYS + 10)
                        .mapToObj(number -> ed25519.signer(Sha256.hash(Bytes.utf8("key " + number)).bytes()))
                        .toList();
        Signature foreign = ed25519.signer(seed(1)).sign(MESSAGE);

        for (Signer signer : Stream.concat(signers.stream(), signers.reversed().stream()).toList()) {
            Signature own = signer.sign(MESSAGE);
            assertThat(ed25519.verify(signer.publicKey(), MESSAGE, foreign)).isFalse();
            assertThat(ed25519.verify(signer.publicKey(), MESSAGE, own)).isTrue();
            assertThat(ed25519.verify(signer.publicKey(), Bytes.EMPTY, own)).isFalse();
        }
    }

    @ParameterizedTest
    @MethodSource("invalid")
    void aSignatureThatTheReferenceRefusesIsRefused(JsonNode vector) {
        assertThat(
                        ed25519.verify(
                                PublicKey.fromHex(text(vector, "public_key_hex")),
                                Bytes.fromHex(text(vector, "signed_bytes_hex")),
                                Signature.fromHex(text(vector, "signature_hex"))))
                .isFalse();
    }

    @ParameterizedTest
    @MethodSource("edges")
    void whereLibrariesDisagreeTheChainHasOneRule(JsonNode vector) {
        assertThat(
                        ed25519.verify(
                                PublicKey.fromHex(text(vector, "public_key_hex")),
                                Bytes.fromHex(text(vector, "signed_bytes_hex")),
                                Signature.fromHex(text(vector, "signature_hex"))))
                .as(text(vector, "case"))
                .isEqualTo(vector.required("valid").booleanValue());
    }

    @ParameterizedTest
    @CsvSource({
        "ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff0f, true",
        "ecd3f55c1a631258d69cf7a2def9de1400000000000000000000000000000010, true",
        "edd3f55c1a631258d69cf7a2def9de1400000000000000000000000000000010, false",
        "0000000000000000000000000000000000000000000000000000000000000080, false"
    })
    void aScalarIsCanonicalBelowTheOrderOfTheBasePoint(String scalar, boolean canonical) {
        PublicKey point = ed25519.signer(seed(1)).publicKey();

        assertThat(SignatureForm.isCanonical(point, Signature.fromHex(point.toHex() + scalar))).isEqualTo(canonical);
    }

    /** Some libraries and builds also accept non-canonical encodings. */
    @ParameterizedTest
    @MethodSource("edges")
    void noLibraryIsAskedAboutAnotherEncoding(JsonNode vector) {
        assertThat(
                        SignatureForm.isCanonical(
                                PublicKey.fromHex(text(vector, "public_key_hex")),
                                Signature.fromHex(text(vector, "signature_hex"))))
                .as(text(vector, "case"))
                .isEqualTo(vector.required("canonical").booleanValue());
    }

    @ParameterizedTest
    @MethodSource("edges")
    void anotherLibraryComesToTheSameUnderTheRule(JsonNode vector) throws Exception {
        PublicKey key = PublicKey.fromHex(text(vector, "public_key_hex"));
        Signature signature = Signature.fromHex(text(vector, "signature_hex"));

        boolean valid =
                SignatureForm.isCanonical(key, signature)
                        && platformVerifies(key, Bytes.fromHex(text(vector, "signed_bytes_hex")), signature);

        assertThat(valid).as(text(vector, "case")).isEqualTo(vector.required("valid").booleanValue());
    }

    private static boolean platformVerifies(PublicKey key, Bytes message, Signature signature)
            throws GeneralSecurityException {
        byte[] encoded = Bytes.fromHex("302a300506032b6570032100").concat(key.bytes()).toArray();
        java.security.Signature verifier = java.security.Signature.getInstance("Ed25519", "SunEC");
        verifier.initVerify(KeyFactory.getInstance("Ed25519", "SunEC").generatePublic(new X509EncodedKeySpec(encoded)));
        verifier.update(message.toArray());
        return verifier.verify(signature.bytes().toArray());
    }

    @Test
    void aKeyThatIsNoPointVerifiesNothing() {
        PublicKey noPoint = PublicKey.fromHex("02" + "00".repeat(31));
        Signature signature = ed25519.signer(seed(1)).sign(MESSAGE);

        assertThat(ed25519.verify(noPoint, MESSAGE, signature)).isFalse();
    }

    @Test
    void aSeedOfAnotherLengthIsRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> ed25519.signer(Bytes.EMPTY));
    }

    private static Bytes seed(int value) {
        return Bytes.fromHex("%02x".formatted(value).repeat(Ed25519.SEED_LENGTH));
    }

    private static Stream<JsonNode> keys() {
        return Vectors.list("addresses.json", "addresses");
    }

    private static Stream<JsonNode> signed() {
        return Stream.of(
                        Vectors.list("signatures.json", "transaction_vote"),
                        Vectors.list("signatures.json", "block_vote"),
                        Stream.of(Vectors.file("signatures.json").required("block_proposal")))
                .flatMap(vectors -> vectors);
    }

    private static Stream<JsonNode> invalid() {
        return Vectors.list("signatures.json", "invalid");
    }

    private static Stream<JsonNode> edges() {
        return Vectors.list("signature_edges.json", "cases");
    }

    private static String text(JsonNode node, String field) {
        return node.required(field).textValue();
    }
}

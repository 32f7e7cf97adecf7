package io.timecoin.wallet;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.wallet.WalletException.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * A BIP-39 recovery phrase (English word list), from which a wallet derives its keys. It encodes 128 to 256 random bits
 * and a checksum, at eleven bits per word.
 *
 * @param entropy 16, 20, 24, 28 or 32 bytes
 */
public record Mnemonic(Bytes entropy) {
    /** Maximum number of words. */
    public static final int MAX_WORDS = 24;

    private static final List<String> WORDS = words("bip39-english.txt");
    private static final int BITS_PER_WORD = 11;

    /** A word, optionally preceded by its number. */
    private static final Pattern WORD = Pattern.compile("(?:([0-9]{1,2})[^\\p{L}0-9]*)?(\\p{L}+)");

    /** Invisible format characters, such as soft hyphens and zero-width joiners. */
    private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");

    /** Bits of entropy for each bit of the checksum. */
    private static final int ENTROPY_PER_CHECKSUM_BIT = 32;

    private static final int ENTROPY_BYTES = 32;
    private static final int SEED_ITERATIONS = 2_048;
    private static final int SEED_BITS = 512;

    public Mnemonic {
        if (entropy.length() < 16 || entropy.length() > ENTROPY_BYTES || entropy.length() % 4 != 0) {
            throw new IllegalArgumentException("a mnemonic holds 16, 20, 24, 28 or 32 bytes, not " + entropy.length());
        }
    }

    /** Generates a random 24-word phrase. */
    public static Mnemonic generate() {
        byte[] random = new byte[ENTROPY_BYTES];
        new SecureRandom().nextBytes(random);
        return new Mnemonic(Bytes.of(random));
    }

    /**
     * Parses a phrase in any letter case, with any non-letter separators. If all words are numbered from 1, the numbers
     * give their order, so a phrase written in columns is read correctly.
     *
     * @throws WalletException if the word count or the checksum is wrong, or a word is not on the list
     */
    public static Mnemonic parse(String text) throws WalletException {
        List<String> words = wordsOf(text);
        if (words.size() < 12 || words.size() > MAX_WORDS || words.size() % 3 != 0) {
            throw new WalletException(
                    Reason.BAD_INPUT, "a recovery phrase has 12, 15, 18, 21 or 24 words, not " + words.size());
        }
        StringBuilder bits = new StringBuilder();
        for (int i = 0; i < words.size(); i++) {
            int index = WORDS.indexOf(words.get(i));
            if (index < 0) {
                throw new WalletException(
                        Reason.BAD_INPUT,
                        "word " + (i + 1) + " of the recovery phrase is not on the list; check its spelling");
            }
            bits.append(binary(index, BITS_PER_WORD));
        }
        int checksumBits = bits.length() / (ENTROPY_PER_CHECKSUM_BIT + 1);
        Mnemonic mnemonic = new Mnemonic(bytes(bits.substring(0, bits.length() - checksumBits)));
        if (!mnemonic.bits().contentEquals(bits)) {
            throw new WalletException(
                    Reason.BAD_INPUT,
                    "the checksum of the recovery phrase does not match: a word is wrong or out of order");
        }
        return mnemonic;
    }

    /** Counts the words in a text, so that a caller reading line by line can detect a complete phrase. */
    public static int count(String text) {
        return wordsOf(text).size();
    }

    private static List<String> wordsOf(String text) {
        String plain =
                INVISIBLE
                        .matcher(Normalizer.normalize(text, Normalizer.Form.NFKC))
                        .replaceAll("")
                        .toLowerCase(Locale.ROOT);
        List<MatchResult> found = WORD.matcher(plain).results().toList();
        Map<Integer, String> numbered = new TreeMap<>();
        for (MatchResult word : found) {
            if (word.group(1) != null) {
                numbered.put(Integer.parseInt(word.group(1)), word.group(2));
            }
        }
        boolean inOrder =
                numbered.keySet().stream().toList().equals(IntStream.rangeClosed(1, found.size()).boxed().toList());
        return inOrder ? List.copyOf(numbered.values()) : found.stream().map(word -> word.group(2)).toList();
    }

    /** Returns the words, separated by spaces. */
    public String words() {
        String bits = bits();
        List<String> words = new ArrayList<>();
        for (int at = 0; at < bits.length(); at += BITS_PER_WORD) {
            words.add(WORDS.get(Integer.parseInt(bits.substring(at, at + BITS_PER_WORD), 2)));
        }
        return String.join(" ", words);
    }

    /** Returns the 64-byte BIP-39 seed (PBKDF2 with HMAC-SHA512), from which keys are derived. */
    public Bytes seed() {
        return seed("");
    }

    /**
     * @param passphrase the BIP-39 passphrase, which changes the derived keys; empty for none
     */
    Bytes seed(String passphrase) {
        String salt = "mnemonic" + Normalizer.normalize(passphrase, Normalizer.Form.NFKD);
        try {
            PBEKeySpec spec =
                    new PBEKeySpec(
                            words().toCharArray(), salt.getBytes(StandardCharsets.UTF_8), SEED_ITERATIONS, SEED_BITS);
            return Bytes.of(SecretKeyFactory.getInstance("PBKDF2WithHmacSHA512").generateSecret(spec).getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has PBKDF2WithHmacSHA512", e);
        }
    }

    /** Entropy and checksum. */
    private String bits() {
        int checksumBits = entropy.length() * Byte.SIZE / ENTROPY_PER_CHECKSUM_BIT;
        String checksum = binary(Sha256.hash(entropy).bytes().get(0) & 0xff, Byte.SIZE);
        StringBuilder bits = new StringBuilder();
        for (byte part : entropy.toArray()) {
            bits.append(binary(part & 0xff, Byte.SIZE));
        }
        return bits.append(checksum, 0, checksumBits).toString();
    }

    private static String binary(int value, int digits) {
        String text = Integer.toBinaryString(value);
        return "0".repeat(digits - text.length()) + text;
    }

    private static Bytes bytes(String bits) {
        byte[] bytes = new byte[bits.length() / Byte.SIZE];
        for (int i = 0; i < bytes.length; i++) {
            int at = i * Byte.SIZE;
            bytes[i] = (byte) Integer.parseInt(bits.substring(at, at + Byte.SIZE), 2);
        }
        return Bytes.of(bytes);
    }

    private static List<String> words(String resource) {
        try (InputStream in = Objects.requireNonNull(Mnemonic.class.getResourceAsStream(resource), resource)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Omits the words. */
    @Override
    public String toString() {
        return "Mnemonic";
    }
}

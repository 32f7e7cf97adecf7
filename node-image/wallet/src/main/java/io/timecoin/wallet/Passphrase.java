package io.timecoin.wallet;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.wallet.WalletException.Reason;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/** Normalizes a passphrase into key derivation input that is independent of keyboard, locale and file format. */
final class Passphrase {
    /** The replacement character, which marks input that was decoded with the wrong charset. */
    private static final char REPLACEMENT_CHARACTER = '\uFFFD';

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private Passphrase() {}

    /**
     * Returns NFC-normalized UTF-8 with plain spaces (OpaqueString of RFC 8265), without the byte-order mark and
     * trailing newline that files and Secrets may carry.
     *
     * @throws WalletException if characters were lost in decoding, because different passphrases would then match
     */
    static Bytes encode(char[] passphrase) throws WalletException {
        String text = new String(passphrase);
        if (text.indexOf(REPLACEMENT_CHARACTER) >= 0 || !Bytes.utf8(text).toUtf8().equals(text)) {
            throw new WalletException(
                    Reason.BAD_INPUT,
                    "the passphrase has characters that cannot be read in this locale: set"
                            + " LC_ALL=C.UTF-8, or give the passphrase in a file");
        }
        String bare = text.replaceFirst("^" + BYTE_ORDER_MARK, "").replaceFirst("[\\r\\n]+$", "");
        return Bytes.utf8(Normalizer.normalize(bare.replaceAll("\\p{Zs}", " "), Normalizer.Form.NFC));
    }

    /**
     * Returns the encodings that release 1.0.0 may have used. It did not normalize or strip the newline and byte-order
     * mark, and it decoded variables and terminals as ASCII or ISO 8859-1 if the locale said so.
     */
    static SequencedSet<Bytes> legacyEncodings(char[] passphrase) throws WalletException {
        Bytes now = encode(passphrase);
        Bytes given = Bytes.utf8(new String(passphrase));
        Bytes line = now.concat(Bytes.utf8("\n"));
        SequencedSet<Bytes> older = new LinkedHashSet<>();
        older.add(given);
        older.add(misread(given, StandardCharsets.US_ASCII));
        older.add(line);
        older.add(misread(line, StandardCharsets.US_ASCII));
        older.add(misread(given, StandardCharsets.ISO_8859_1));
        older.add(Bytes.utf8(Normalizer.normalize(now.toUtf8(), Normalizer.Form.NFD)));
        older.add(Bytes.utf8(BYTE_ORDER_MARK).concat(now));
        older.remove(now);
        return older;
    }

    private static Bytes misread(Bytes text, Charset locale) {
        return Bytes.utf8(new String(text.toArray(), locale));
    }
}

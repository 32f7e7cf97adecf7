package io.timecoin.wallet;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.BinaryNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.node.chain.Address;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.wallet.WalletException.Reason;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import javax.crypto.AEADBadTagException;

/**
 * An open wallet file, encrypted with AES-256-GCM under an Argon2id key and locked against other processes. Each change
 * is durable when its call returns, and a crash during a change preserves the previous content. A wallet in a read-only
 * folder can be opened, but not changed.
 */
public final class WalletFile implements AutoCloseable {
    private static final int FORMAT = 1;
    private static final String KDF = "argon2id";
    private static final String CIPHER = "AES-256-GCM";
    private static final int MIN_PASSPHRASE = 8;

    /** Maximum file size in bytes. A wallet within the limits of {@link Wallet} needs about a quarter of it. */
    private static final int MAX_SIZE = 256 << 20;

    private static final String CONTENT = "content";

    private static final JsonMapper JSON =
            new JsonMapper(
                    JsonFactory.builder()
                            .streamReadConstraints(StreamReadConstraints.builder().maxStringLength(MAX_SIZE).build())
                            .build());

    private final Path file;
    private WalletLock lock;
    private final boolean renewed;
    private boolean isReleased;
    private WalletCipher cipher;
    private Header header;
    private Wallet wallet;
    private Optional<DerivedKeys> derivedKeys = Optional.empty();

    /** The plaintext header, authenticated as associated data: format, key derivation parameters and salt. */
    private record Header(WalletCipher.Cost cost, Bytes salt) {
        ObjectNode toJson() {
            ObjectNode json = JSON.createObjectNode().put("format", FORMAT).put("cipher", CIPHER);
            json.putObject("kdf")
                    .put("name", KDF)
                    .put("memoryKib", cost.memoryKib())
                    .put("iterations", cost.iterations())
                    .put("salt", base64(salt.toArray()));
            return json;
        }

        byte[] toBytes() {
            return toJson().toString().getBytes(StandardCharsets.UTF_8);
        }

        static Header of(JsonNode json) {
            if (json.path("format").asInt() != FORMAT
                    || !json.path("cipher").asText().equals(CIPHER)
                    || !json.at("/kdf/name").asText().equals(KDF)) {
                throw new IllegalArgumentException("this version does not support its format");
            }
            return new Header(
                    new WalletCipher.Cost(json.at("/kdf/memoryKib").asInt(), json.at("/kdf/iterations").asInt()),
                    Bytes.of(bytes(json.at("/kdf/salt"))));
        }
    }

    private WalletFile(Path file, WalletLock lock, WalletCipher cipher, Header header, Wallet wallet, boolean renewed) {
        this.file = file;
        this.lock = lock;
        this.cipher = cipher;
        this.header = header;
        this.wallet = wallet;
        this.renewed = renewed;
    }

    /**
     * Creates a new wallet file. Never overwrites an existing one.
     *
     * @throws WalletException if the file already exists, or the passphrase is too short
     * @throws IOException if it cannot be written
     */
    public static WalletFile create(Path file, Wallet wallet, char[] passphrase) throws WalletException, IOException {
        return create(file, wallet, passphrase, WalletCipher.Cost.DEFAULT);
    }

    static WalletFile create(Path path, Wallet wallet, char[] passphrase, WalletCipher.Cost cost)
            throws WalletException, IOException {
        Bytes secret = newSecret(passphrase);
        Path file = SafeFile.target(path);
        Files.createDirectories(SafeFile.folderOf(file));
        WalletLock lock = WalletLock.acquire(file);
        try {
            requireAbsent(file);
            return encrypt(file, lock, wallet, secret, cost, false);
        } catch (WalletException | IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /**
     * Checks, before anything is asked or computed, that {@link #create} will find no file.
     *
     * @throws WalletException if the file exists
     */
    public static void requireAbsent(Path file) throws WalletException {
        if (Files.exists(file)) {
            throw new WalletException(Reason.FILE, file + " exists already; a wallet is never overwritten");
        }
    }

    /**
     * Checks, before a passphrase is asked for, that {@link #open} will find a file.
     *
     * @throws WalletException if there is none
     */
    public static void requirePresent(Path file) throws WalletException {
        if (!Files.exists(file)) {
            throw new WalletException(
                    Reason.FILE, "there is no wallet " + file + "; create one with time-cli wallet create");
        }
    }

    /**
     * Checks a passphrase for {@link #create} or {@link #changePassphrase}.
     *
     * @throws WalletException if it is too short
     */
    public static void checkNewPassphrase(char[] passphrase) throws WalletException {
        newSecret(passphrase);
    }

    private static Bytes newSecret(char[] passphrase) throws WalletException {
        Bytes secret = Passphrase.encode(passphrase);
        if (secret.toUtf8().length() < MIN_PASSPHRASE) {
            throw new WalletException(Reason.BAD_INPUT, "a passphrase has at least " + MIN_PASSPHRASE + " characters");
        }
        return secret;
    }

    private static WalletFile encrypt(
            Path file, WalletLock lock, Wallet wallet, Bytes secret, WalletCipher.Cost cost, boolean renewed)
            throws IOException {
        Header header = new Header(cost, Bytes.of(WalletCipher.random(WalletCipher.SALT_BYTES)));
        WalletCipher cipher = WalletCipher.of(secret, header.salt(), cost);
        WalletFile made = new WalletFile(file, lock, cipher, header, wallet, renewed);
        made.store(wallet);
        return made;
    }

    /**
     * Opens a file with a non-interactive passphrase; see {@link #open(Path, char[], BooleanSupplier)}.
     *
     * @throws WalletException if the passphrase is wrong, or the file is missing, corrupt or locked by another process
     */
    public static WalletFile open(Path file, char[] passphrase) throws WalletException, IOException {
        return open(file, passphrase, () -> true);
    }

    /**
     * Opens a file without modifying it, unless release 1.0.0 encrypted it under a differently encoded passphrase. Such
     * a file is re-encrypted once, and then opens only with the exact passphrase.
     *
     * @param certain called before re-encrypting. Such a file may open despite a wrong non-ASCII character, so a typed
     *     passphrase should be confirmed. If it returns false, the file stays unchanged and closed
     * @throws WalletException if the passphrase is wrong, or the file is missing, corrupt or locked by another process
     */
    public static WalletFile open(Path path, char[] passphrase, BooleanSupplier certain)
            throws WalletException, IOException {
        Path file = SafeFile.target(path);
        requirePresent(file);
        Bytes secret = Passphrase.encode(passphrase);
        WalletLock lock = WalletLock.acquire(file);
        try {
            JsonNode json = readJson(file);
            Optional<WalletFile> opened = decrypt(file, lock, json, secret);
            return opened.isPresent() ? opened.get() : reencryptLegacy(file, lock, json, passphrase, certain);
        } catch (IllegalArgumentException e) {
            lock.close();
            throw new WalletException(Reason.DAMAGED, file + ": " + e.getMessage(), e);
        } catch (WalletException | IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    private static WalletFile reencryptLegacy(
            Path file, WalletLock lock, JsonNode json, char[] passphrase, BooleanSupplier certain)
            throws WalletException, IOException {
        for (Bytes older : Passphrase.legacyEncodings(passphrase)) {
            Optional<WalletFile> opened = decrypt(file, lock, json, older);
            if (opened.isPresent() && !lock.allowsWriting()) {
                return opened.get();
            }
            if (opened.isPresent()) {
                if (!certain.getAsBoolean()) {
                    throw new WalletException(
                            Reason.WRONG_PASSPHRASE, "the two passphrases differ; nothing was changed");
                }
                return encrypt(
                        file, lock, opened.get().wallet(), Passphrase.encode(passphrase), Header.of(json).cost(), true);
            }
        }
        throw new WalletException(
                Reason.WRONG_PASSPHRASE,
                "the passphrase is wrong, or " + file + " was changed by something else; nothing was changed");
    }

    /** Returns empty if the secret is wrong. */
    private static Optional<WalletFile> decrypt(Path file, WalletLock lock, JsonNode json, Bytes secret) {
        Header header = Header.of(json);
        WalletCipher cipher = WalletCipher.of(secret, header.salt(), header.cost());
        return decrypt(cipher, header, json).map(content -> new WalletFile(file, lock, cipher, header, content, false));
    }

    /** Returns empty if the content was encrypted under another key or header. */
    private static Optional<Wallet> decrypt(WalletCipher cipher, Header header, JsonNode json) {
        try {
            byte[] content =
                    cipher.decrypt(
                            json.path(CONTENT) instanceof BinaryNode binary ? binary.binaryValue() : new byte[0],
                            bytes(json.path("nonce")),
                            header.toBytes());
            return Optional.of(WalletCodec.read(content));
        } catch (AEADBadTagException e) {
            return Optional.empty();
        }
    }

    /** Whether the file was re-encrypted on opening; see {@link #open(Path, char[], BooleanSupplier)}. */
    public boolean renewed() {
        return renewed;
    }

    /** Returns the current content of the wallet. */
    public Wallet wallet() {
        return wallet;
    }

    /** Like {@link Wallet#keys}, but caches derived keys while this file is open. */
    Map<Address, OwnedKey> keys() {
        DerivedKeys known = derivedKeys.filter(keys -> keys.belongTo(wallet)).orElseGet(() -> new DerivedKeys(wallet));
        derivedKeys = Optional.of(known);
        return wallet.keys(known);
    }

    /**
     * Applies a change to the wallet, stores it durably and returns the new content.
     *
     * @throws IOException if the file cannot be written; the wallet is then unchanged
     */
    public Wallet update(UnaryOperator<Wallet> change) throws IOException {
        Wallet changed = change.apply(wallet);
        if (!changed.equals(wallet)) {
            store(changed);
            wallet = changed;
        }
        return wallet;
    }

    /**
     * Like {@link #update}, for what the chain tells again at any time, such as which addresses are used. A wallet in a
     * read-only folder keeps the change in memory.
     */
    public Wallet learn(UnaryOperator<Wallet> change) throws IOException {
        if (lock.allowsWriting()) {
            return update(change);
        }
        wallet = change.apply(wallet);
        return wallet;
    }

    /**
     * Encrypts the wallet under another passphrase, with a new salt. Copies of the file still open with the old one.
     *
     * @throws WalletException if the passphrase is too short, or is the current one
     * @throws IOException if the file cannot be written; the old passphrase then stays
     */
    public void changePassphrase(char[] passphrase) throws WalletException, IOException {
        Bytes secret = newSecret(passphrase);
        if (WalletCipher.of(secret, header.salt(), header.cost()).hasKeyOf(cipher)) {
            throw new WalletException(Reason.BAD_INPUT, "the new passphrase is the current one; nothing was changed");
        }
        WalletFile changed = encrypt(file, lock, wallet, secret, header.cost(), renewed);
        cipher = changed.cipher;
        header = changed.header;
    }

    /**
     * Lets other programs open the file. Until {@link #reacquire} succeeds, the content is stale and cannot be stored.
     */
    void release() throws IOException {
        isReleased = true;
        lock.close();
    }

    /**
     * Locks the file after {@link #release}, and reads what other programs have changed.
     *
     * @throws WalletException if another program has the file open, or has replaced it or its passphrase
     */
    void reacquire() throws WalletException, IOException {
        WalletLock again = WalletLock.acquire(file);
        try {
            wallet =
                    decrypt(cipher, header, readJson(file))
                            .orElseThrow(() ->
                                    new WalletException(
                                            Reason.WRONG_PASSPHRASE,
                                            file
                                                    + " has been replaced or has a new passphrase; run the command again"));
        } catch (IllegalArgumentException e) {
            again.close();
            throw new WalletException(Reason.DAMAGED, file + ": " + e.getMessage(), e);
        } catch (WalletException | IOException | RuntimeException e) {
            again.close();
            throw e;
        }
        lock = again;
        isReleased = false;
    }

    private void store(Wallet content) throws IOException {
        if (isReleased) {
            throw new IOException(file + " cannot be changed, because another program may have it open");
        }
        if (!lock.allowsWriting()) {
            throw new IOException(
                    file + " cannot be changed, because its folder is read-only; nothing was sent or changed");
        }
        byte[] nonce = WalletCipher.random(WalletCipher.NONCE_BYTES);
        byte[] encrypted = cipher.encrypt(WalletCodec.write(content), nonce, header.toBytes());
        byte[] bytes = withContent(header.toJson().put("nonce", base64(nonce)), encrypted);
        if (bytes.length > MAX_SIZE) {
            throw new IOException(
                    file + " would exceed " + (MAX_SIZE >> 20) + " MiB; send smaller amounts, or move to a new wallet");
        }
        SafeFile.write(file, bytes);
    }

    /** Returns the text of the file. The content is encoded in place, because it may take a quarter of the heap. */
    private static byte[] withContent(ObjectNode json, byte[] encrypted) {
        byte[] frame = (json.put(CONTENT, "").toPrettyString() + "\n").getBytes(StandardCharsets.US_ASCII);
        int start = new String(frame, StandardCharsets.US_ASCII).lastIndexOf('"');
        byte[] bytes = new byte[frame.length + 4 * Math.ceilDiv(encrypted.length, 3)];
        int length = Base64.getEncoder().encode(encrypted, bytes);
        System.arraycopy(bytes, 0, bytes, start, length);
        System.arraycopy(frame, 0, bytes, 0, start);
        System.arraycopy(frame, start, bytes, start + length, frame.length - start);
        return bytes;
    }

    /** Reads the file, and decodes its content without holding the text. */
    private static JsonNode readJson(Path file) throws WalletException, IOException {
        try {
            if (Files.size(file) > MAX_SIZE) {
                throw new WalletException(Reason.DAMAGED, file + " is too large for a wallet");
            }
            ObjectNode json = JSON.createObjectNode();
            try (InputStream in = Files.newInputStream(file);
                    JsonParser parser = JSON.createParser(in)) {
                parser.nextToken();
                for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                    parser.nextToken();
                    json.set(
                            name,
                            name.equals(CONTENT) ? BinaryNode.valueOf(parser.getBinaryValue()) : JSON.readTree(parser));
                }
            }
            return json;
        } catch (JacksonException | CharConversionException e) {
            throw new WalletException(Reason.DAMAGED, file + " is not a wallet: it is not JSON text", e);
        }
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static byte[] bytes(JsonNode base64) {
        return Base64.getDecoder().decode(base64.asText());
    }

    /** Releases the lock on the wallet file. */
    @Override
    public void close() throws IOException {
        lock.close();
    }
}

package io.timecoin.timenet.local.supervisor;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.operator.platform.RegistrationStore;
import io.timecoin.wallet.SafeFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Persists registration and deregistration transactions, as one hex file per masternode. */
record RegistrationFiles(Path folder) implements RegistrationStore {
    private static final String ENDING = ".hex";

    @Override
    public Map<String, Transaction> all() {
        return StateFiles.names(folder).stream()
                .filter(file -> file.endsWith(ENDING))
                .map(file -> file.substring(0, file.length() - ENDING.length()))
                .collect(Collectors.toUnmodifiableMap(Function.identity(), this::read));
    }

    @Override
    public void persist(String masternode, Transaction transaction) {
        String hex = Bincode.encode(transaction).toHex();
        try {
            Files.createDirectories(folder);
            SafeFile.write(file(masternode), hex.getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Transaction read(String masternode) {
        Path file = file(masternode);
        try {
            return Bincode.decodeTransaction(Bytes.fromHex(StateFiles.readText(file).orElseThrow()));
        } catch (IllegalArgumentException e) {
            throw CommandException.failed(file + " is damaged (" + e.getMessage() + ")");
        }
    }

    private Path file(String masternode) {
        return folder.resolve(masternode + ENDING);
    }
}

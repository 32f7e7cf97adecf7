package io.timecoin.operator.controller.objectstore;

import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.TestGenesis;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.masternode.AdmissionRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;

/**
 * An archive with the files that {@code time-node archive} writes. A chain is a string with one letter for each block.
 */
record TestArchive(Path directory, Genesis genesis) {
    static TestArchive of(Path directory, String network) {
        Genesis base = TestGenesis.ofFour();
        return new TestArchive(
                directory,
                new Genesis(
                        network,
                        base.type(),
                        base.blockIntervalSeconds(),
                        base.genesisTime(),
                        AdmissionRule.CLOSED,
                        RuleSet.NEWEST,
                        base.members(),
                        base.allocations()));
    }

    Path backup() {
        return directory.resolve("2026-11-01T030000Z");
    }

    /** Replaces the backup. Its database has the file {@code blocks} with the given chain. */
    TestArchive write(String blocks) throws IOException {
        Files.createDirectories(backup().resolve("chain"));
        Files.createDirectories(directory.resolve("mirror"));
        Files.writeString(directory.resolve("mirror/key.pem"), "a key");
        Files.writeString(directory.resolve("latest"), backup().getFileName() + "\n");
        Files.writeString(backup().resolve("genesis.json"), genesis.toJson());
        Files.writeString(backup().resolve("chain/LOCK"), "");
        Files.writeString(backup().resolve("chain/blocks"), blocks);
        Files.writeString(
                backup().resolve("block-hashes"),
                blocks.chars()
                        .mapToObj(block -> Character.toString(block).repeat(Hash.LENGTH))
                        .collect(Collectors.joining()));
        return this;
    }
}

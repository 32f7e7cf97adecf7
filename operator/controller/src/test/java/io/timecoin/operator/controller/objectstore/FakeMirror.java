package io.timecoin.operator.controller.objectstore;

import io.timecoin.node.backup.BlockId;
import io.timecoin.node.backup.BranchName;
import io.timecoin.node.backup.LogEntry;
import io.timecoin.node.backup.LogSource;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * A mirror whose chain is a string with one letter for each block, as in {@link TestArchive}. An upper-case letter is a
 * rewind block. An entry has at most three blocks and payments, so that backlogs need several.
 */
final class FakeMirror implements LogSource {
    private static final int ITEMS_PER_ENTRY = 3;

    private final Genesis genesis;
    private final InstantSource clock;
    private final List<Hash> waiting = new ArrayList<>();
    private final Map<Hash, Integer> confirmedAt = new HashMap<>();
    private String chain;
    private boolean isConfirming = true;

    FakeMirror(Genesis genesis, String chain, InstantSource clock) {
        this.genesis = genesis;
        this.chain = chain;
        this.clock = clock;
    }

    String chain() {
        return chain;
    }

    List<Hash> waiting() {
        return List.copyOf(waiting);
    }

    /** Adds blocks. Each takes the two oldest payments. */
    FakeMirror grow(String blocks) {
        for (int block = 0; block < blocks.length(); block++) {
            chain += blocks.charAt(block);
            List<Hash> taken = waiting.subList(0, Math.min(2, waiting.size()));
            taken.forEach(txid -> confirmedAt.put(txid, chain.length() - 1));
            taken.clear();
        }
        return this;
    }

    /** Makes a new payment final. */
    Hash pay() {
        waiting.add(Sha256.hash(Bytes.utf8(chain + waiting.size() + " " + confirmedAt.size())));
        return waiting.getLast();
    }

    boolean isInBlock(Hash txid, int head) {
        return confirmedAt.getOrDefault(txid, Integer.MAX_VALUE) <= head;
    }

    /** Its voters stop answering, as while they wait for a rewind block. */
    void silence() {
        isConfirming = false;
    }

    private Hash hashAt(long height) {
        return height == 0
                ? genesis.hash()
                : new Hash(Bytes.utf8(String.valueOf(chain.charAt(Math.toIntExact(height))).repeat(Hash.LENGTH)));
    }

    private BranchName branch() {
        int first =
                IntStream.range(1, chain.length())
                        .filter(at -> Character.isUpperCase(chain.charAt(at)))
                        .max()
                        .orElse(0);
        return BranchName.of(new BlockId(first, hashAt(first)));
    }

    @Override
    public MirrorState state() {
        return new MirrorState(genesis.hash(), branch(), chain.length() - 1, true, 4);
    }

    @Override
    public Bytes genesis() {
        return Bytes.utf8(genesis.toJson());
    }

    @Override
    public Optional<Hash> blockHash(long height) {
        return height < chain.length() ? Optional.of(hashAt(height)) : Optional.empty();
    }

    @Override
    public Increment next(Cursor cursor) {
        List<LogEntry.LoggedBlock> blocks =
                LongStream.range(cursor.head().height() + 1, chain.length())
                        .limit(ITEMS_PER_ENTRY)
                        .mapToObj(height -> new LogEntry.LoggedBlock(hashAt(height), Bytes.EMPTY, Bytes.EMPTY))
                        .toList();
        List<Hash> added =
                waiting.stream()
                        .filter(txid -> !cursor.payments().contains(txid))
                        .limit(ITEMS_PER_ENTRY - (long) blocks.size())
                        .toList();
        Set<Hash> logged =
                waiting.stream()
                        .filter(txid -> cursor.payments().contains(txid) || added.contains(txid))
                        .collect(Collectors.toSet());
        LogEntry entry =
                new LogEntry(
                        branch(),
                        Optional.empty(),
                        cursor.head(),
                        blocks,
                        added.stream().map(txid -> new LogEntry.LoggedPayment(txid, Bytes.EMPTY, Bytes.EMPTY)).toList(),
                        Optional.of(clock.instant()).filter(_ -> isConfirming),
                        cursor.head().height() + blocks.size() == chain.length() - 1
                                && logged.size() == waiting.size());
        return Increment.fromBytes(new Increment(entry, new Cursor(entry.head(), logged)).toBytes());
    }
}

package io.timecoin.node.chain;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MemberSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A chain's initial settings and its genesis block, whose hash commits to all of them.
 *
 * <p>That hash is the chain ID: peers compare it, and signatures cover it.
 *
 * @param network the network's display name
 * @param blockIntervalSeconds time between two slots
 * @param genesisTime the slot of height 0, in seconds since 1970
 * @param admission the rule for registering masternodes later
 * @param rules the rule set in force from the genesis on
 * @param members the initial voters, sorted by public key
 * @param allocations the initial balances, in output order
 */
public record Genesis(
        String network,
        NetworkType type,
        int blockIntervalSeconds,
        long genesisTime,
        AdmissionRule admission,
        RuleSet rules,
        List<Member> members,
        List<Allocation> allocations) {
    /** The version of a genesis header (protocol.md, Genesis). */
    private static final int HEADER_VERSION = 2;

    private static final String SCRIPT_PREFIX = "genesis:";

    /**
     * An initial balance, paid by the genesis block.
     *
     * @param amount units of 10^-8 TIME, at least 1
     */
    public record Allocation(String address, long amount) {
        public Allocation {
            if (amount < 1) {
                throw new IllegalArgumentException("an amount must be at least 1, not " + amount);
            }
        }
    }

    public Genesis {
        if (blockIntervalSeconds < 1) {
            throw new IllegalArgumentException("the block interval must be at least one second");
        }
        if (genesisTime < 0) {
            throw new IllegalArgumentException("the genesis time must not be before 1970");
        }
        if (admission == AdmissionRule.ENDORSED && !rules.hasSeats()) {
            throw new IllegalArgumentException(
                    "the admission endorsed needs rule set 3 or later, not " + rules.number());
        }
        members = new MemberSet(members).members();
        allocations = List.copyOf(allocations);
        supply(allocations);
    }

    /** Returns the settings as canonical single-line JSON. */
    public String toJson() {
        return GenesisJson.write(this);
    }

    /**
     * Parses the settings from JSON in any layout.
     *
     * @throws IllegalArgumentException if a value is missing, unknown or invalid; the message gives its path
     */
    public static Genesis parse(String json) {
        return GenesisJson.read(json);
    }

    /** Returns the rule set in force after a block of this chain, or empty if this release does not support it. */
    public Optional<RuleSet> rulesAfter(BlockHeader header) {
        return header.height() == 0 ? Optional.of(rules) : RuleSet.of(header);
    }

    /** Returns the initial voters. */
    public MemberSet memberSet() {
        return new MemberSet(members);
    }

    /**
     * Returns the genesis block in the format of protocol v1 (protocol.md, Genesis). Its first output has value 0 and
     * carries the hash of the settings.
     */
    public Block block() {
        List<TxOutput> outputs = new ArrayList<>();
        outputs.add(new TxOutput(0, Bytes.utf8(SCRIPT_PREFIX + settingsHash().toHex())));
        for (Allocation allocation : allocations) {
            outputs.add(new TxOutput(allocation.amount(), Bytes.utf8(allocation.address())));
        }
        Transaction coinbase = new Transaction(BlockBuilder.COINBASE_VERSION, List.of(), outputs, 0, genesisTime);
        BlockHeader header =
                new BlockHeader(
                        HEADER_VERSION,
                        0,
                        Hash.ZERO,
                        Merkle.rootOf(List.of(coinbase)),
                        genesisTime,
                        supply(allocations));
        return new Block(header, List.of(coinbase), List.of());
    }

    /** Returns the genesis block's changes to the empty UTXO set. */
    public List<UtxoChange> changes() {
        return TransactionEffects.of(block().transactions().getFirst(), List.of());
    }

    /** Returns the genesis hash, which is the chain ID. It is computed on each call. */
    public Hash hash() {
        return block().hash();
    }

    /** Returns the timestamps that the chain's blocks can have. */
    public Schedule schedule() {
        return Schedule.of(this);
    }

    private Hash settingsHash() {
        return Sha256.hash(Bytes.utf8(toJson()));
    }

    private static long supply(List<Allocation> allocations) {
        try {
            return allocations.stream().mapToLong(Allocation::amount).reduce(0, Math::addExact);
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException("the allocations exceed the maximum amount", e);
        }
    }
}

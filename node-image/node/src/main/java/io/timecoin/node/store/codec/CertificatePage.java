package io.timecoin.node.store.codec;

import io.timecoin.node.certificate.finality.Approval;
import io.timecoin.node.certificate.finality.ApprovalTree;
import io.timecoin.node.certificate.finality.ClaimCertificate;
import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.certificate.finality.MerklePath;
import io.timecoin.node.chain.BincodeReader;
import io.timecoin.node.chain.BincodeWriter;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Encodes and decodes a page of finality certificates. A masternode approves many payments with one signature, so a
 * page stores each signature once with its Merkle tree: a payment in the page takes one byte of the tree, and only
 * branches without such a payment take a hash.
 *
 * <p>The signatures must already be verified: approvals that share a signature are assumed to share a tree.
 */
public final class CertificatePage {
    /** Certificates per page. With 100 masternodes, a page takes up to 8 MB of heap and 10 ms to read. */
    public static final int CAPACITY = 128;

    /** A tree node is one of these two tags, or else the position of a payment in the page. */
    private static final int FORK = 254;

    private static final int OTHER_BRANCH = 255;

    private CertificatePage() {}

    /** A payment of the page, and its path to the root of a tree. */
    private record Leaf(int position, List<MerklePath.Step> steps) {
        /** Returns the step at a depth; depth 0 leads to the root. */
        MerklePath.Step step(int depth) {
            return steps.get(steps.size() - 1 - depth);
        }
    }

    /** A decoded subtree, with the paths from its leaves up to it. */
    private record Branch(Hash hash, List<Leaf> leaves) {}

    /** Encodes up to {@link #CAPACITY} certificates. */
    public static Bytes encode(List<FinalityCertificate> certificates) {
        Map<PublicKey, Map<Signature, List<Leaf>>> voters = new TreeMap<>();
        for (int position = 0; position < certificates.size(); position++) {
            for (Approval approval : certificates.get(position).approvals()) {
                voters.computeIfAbsent(approval.voter(), _ -> new LinkedHashMap<>())
                        .computeIfAbsent(approval.signature(), _ -> new ArrayList<>())
                        .add(new Leaf(position, approval.path().steps()));
            }
        }
        BincodeWriter out = new BincodeWriter().u8(certificates.size());
        certificates.forEach(certificate -> out.raw(certificate.txid().bytes()));
        certificates.forEach(certificate -> out.u64(certificate.set()));
        out.u32(voters.size());
        voters.forEach((voter, trees) -> {
            out.raw(voter.bytes()).u32(trees.size());
            trees.forEach((signature, leaves) -> write(out.raw(signature.bytes()), leaves, 0));
        });
        return out.toBytes();
    }

    private static void write(BincodeWriter out, List<Leaf> leaves, int depth) {
        Leaf first = leaves.getFirst();
        if (first.steps().size() == depth) {
            out.u8(first.position());
            return;
        }
        List<Leaf> left = new ArrayList<>(leaves.size());
        List<Leaf> right = new ArrayList<>(leaves.size());
        for (Leaf leaf : leaves) {
            (leaf.step(depth).left() ? right : left).add(leaf);
        }
        out.u8(FORK);
        for (List<Leaf> side : List.of(left, right)) {
            if (side.isEmpty()) {
                out.u8(OTHER_BRANCH).raw(first.step(depth).sibling().bytes());
            } else {
                write(out, side, depth + 1);
            }
        }
    }

    /** Returns a page's txids without the cost of {@link #decode}. */
    public static List<Hash> txids(Bytes image) {
        return txids(new BincodeReader(image));
    }

    private static List<Hash> txids(BincodeReader in) {
        return IntStream.range(0, in.u8()).mapToObj(_ -> in.hash()).toList();
    }

    /**
     * Decodes the certificates in order, each with its approvals sorted by voter.
     *
     * @throws IllegalArgumentException if the page is malformed
     */
    public static List<FinalityCertificate> decode(Bytes image) {
        return decode(image, ApprovalTree::leaf);
    }

    /** Encodes the claims of up to {@link #CAPACITY} payments, which share their signatures in the same way. */
    public static Bytes encodeClaims(List<ClaimCertificate> claims) {
        return encode(
                claims.stream().map(one -> new FinalityCertificate(one.txid(), one.set(), one.claims())).toList());
    }

    /** Decodes what {@link #encodeClaims} wrote. */
    public static List<ClaimCertificate> decodeClaims(Bytes image) {
        return decode(image, ApprovalTree::claimLeaf).stream()
                .map(form -> new ClaimCertificate(form.txid(), form.set(), form.approvals()))
                .toList();
    }

    private static List<FinalityCertificate> decode(Bytes image, UnaryOperator<Hash> leafOf) {
        BincodeReader in = new BincodeReader(image);
        List<Hash> txids = txids(in);
        List<Long> sets = txids.stream().map(_ -> in.u64()).toList();
        List<Hash> leaves = txids.stream().map(leafOf).toList();
        List<List<Approval>> approvals = txids.stream().<List<Approval>>map(_ -> new ArrayList<>()).toList();
        for (int voters = in.u32(); voters > 0; voters--) {
            PublicKey voter = in.publicKey();
            for (int trees = in.u32(); trees > 0; trees--) {
                Signature signature = in.signature();
                for (Leaf leaf : read(in, leaves, 0).leaves()) {
                    approvals.get(leaf.position()).add(new Approval(voter, signature, new MerklePath(leaf.steps())));
                }
            }
        }
        in.end();
        return IntStream.range(0, txids.size())
                .mapToObj(i -> new FinalityCertificate(txids.get(i), sets.get(i), approvals.get(i)))
                .toList();
    }

    private static Branch read(BincodeReader in, List<Hash> leaves, int depth) {
        int node = in.u8();
        if (node < leaves.size()) {
            return new Branch(leaves.get(node), List.of(new Leaf(node, new ArrayList<>())));
        }
        if (node == OTHER_BRANCH) {
            return new Branch(in.hash(), List.of());
        }
        if (node != FORK || depth == MerklePath.MAX_STEPS) {
            throw in.malformed("a tree of approvals has no node " + node + " at depth " + depth);
        }
        Branch left = read(in, leaves, depth + 1);
        Branch right = read(in, leaves, depth + 1);
        extend(left, new MerklePath.Step(false, right.hash()));
        extend(right, new MerklePath.Step(true, left.hash()));
        List<Leaf> both = new ArrayList<>(left.leaves());
        both.addAll(right.leaves());
        return new Branch(ApprovalTree.node(left.hash(), right.hash()), both);
    }

    private static void extend(Branch branch, MerklePath.Step step) {
        branch.leaves().forEach(leaf -> leaf.steps().add(step));
    }
}

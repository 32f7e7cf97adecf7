package io.timecoin.node.recovery;

import io.timecoin.node.chain.BincodeReader;
import io.timecoin.node.chain.BincodeWriter;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.PublicKey;
import java.util.List;

/**
 * The voters that have told this node that the chain was rewound, and that its own blocks are on the dropped branch
 * (rewind.md, How a rewind works). They are stored, so that the node still distrusts its old certificates after a
 * restart.
 *
 * @param voters empty unless they are enough to include an honest one
 */
public record RewindWitnesses(List<PublicKey> voters) {
    /** The state of a node that knows of no such rewind. */
    public static final RewindWitnesses NONE = new RewindWitnesses(List.of());

    public RewindWitnesses {
        voters = List.copyOf(voters);
    }

    /** Returns the stored form. */
    public Bytes toBytes() {
        BincodeWriter out = new BincodeWriter();
        return out.list(voters, voter -> out.raw(voter.bytes())).toBytes();
    }

    /**
     * Reads what {@link #toBytes} wrote.
     *
     * @throws IllegalArgumentException for anything else
     */
    public static RewindWitnesses fromBytes(Bytes image) {
        return BincodeReader.readAll(image, in -> new RewindWitnesses(in.list(PublicKey.LENGTH, in::publicKey)));
    }
}

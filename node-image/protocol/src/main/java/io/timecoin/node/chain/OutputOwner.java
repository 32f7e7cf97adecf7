package io.timecoin.node.chain;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.MembershipRecord;
import java.util.Arrays;
import java.util.Optional;

/** Determines the owner of an output from its script. */
public final class OutputOwner {
    private OutputOwner() {}

    /** Returns the owner that a script names, or empty if the output is unspendable on this network. */
    public static Optional<Address> of(Bytes scriptPubkey, NetworkType network) {
        if (scriptPubkey.length() > Address.MAX_LENGTH) {
            return MembershipRecord.parse(scriptPubkey, network).map(record -> record.owner(network));
        }
        return Address.tryParse(scriptPubkey.toUtf8()).filter(address -> address.network() == network);
    }

    /** Whether the key may spend an output with this script. */
    static boolean isOwner(PublicKey key, Bytes scriptPubkey, NetworkType network) {
        Address address = Address.of(key, network);
        // Addresses are canonical, and encoding one is cheaper than parsing one.
        return scriptPubkey.length() > Address.MAX_LENGTH
                ? of(scriptPubkey, network).filter(address::equals).isPresent()
                : scriptPubkey.equals(Bytes.utf8(address.toString()));
    }

    /**
     * Returns the script under which an output is indexed: the owner's address for masternode collateral, otherwise the
     * script itself. One lookup therefore finds both an owner's coins and collateral.
     */
    public static Bytes account(Bytes scriptPubkey) {
        if (scriptPubkey.length() <= Address.MAX_LENGTH) {
            return scriptPubkey;
        }
        return Arrays.stream(NetworkType.values())
                .flatMap(network -> MembershipRecord.parse(scriptPubkey, network).stream())
                .findFirst()
                .flatMap(OutputOwner::ownerOfCollateral)
                .map(owner -> Bytes.utf8(owner.toString()))
                .orElse(scriptPubkey);
    }

    private static Optional<Address> ownerOfCollateral(MembershipRecord record) {
        return switch (record) {
            case MembershipRecord.Join join -> Optional.of(join.owner());
            case MembershipRecord.Leave _ -> Optional.empty();
        };
    }
}

package io.timecoin.node.chain;

import java.util.List;

/** The result of validating a transaction. */
public sealed interface TransactionVerdict {
    /**
     * The transaction is valid.
     *
     * @param spent the outputs that it spends, in input order
     * @param fee units of 10^-8 TIME
     */
    record Valid(List<Utxo> spent, long fee) implements TransactionVerdict {
        public Valid {
            spent = List.copyOf(spent);
        }
    }

    /**
     * The transaction breaks a rule.
     *
     * @param sentence a human-readable message with the expected and the actual value
     */
    record Invalid(Violation code, String sentence) implements TransactionVerdict {}

    /** The rule violations (protocol.md, Transactions), in the order in which they are checked, cheapest first. */
    enum Violation {
        WRONG_VERSION,
        NO_INPUTS,
        NO_OUTPUTS,
        TOO_LARGE,
        /** An input appears twice; the reference node counts its value twice. */
        REPEATED_INPUT,
        /** An input script is not a public key and a signature. */
        UNSIGNED,
        /** An output's script is not an address of this network, so it could never be spent. */
        UNKNOWN_RECEIVER,
        /** A masternode registration or deregistration is invalid. */
        BAD_MEMBERSHIP,
        /** An input does not exist or is spent. */
        UNKNOWN_INPUT,
        /** A sum does not fit in 63 bits; the reference node lets it overflow. */
        SUM_TOO_LARGE,
        DUST_OUTPUT,
        /** Below {@link Fees#MINIMUM}, or the outputs exceed the inputs. */
        FEE_BELOW_MINIMUM,
        FEE_BELOW_RATE,
        /** An input's key does not own the output that it spends. */
        NOT_THE_OWNER,
        BAD_SIGNATURE
    }
}

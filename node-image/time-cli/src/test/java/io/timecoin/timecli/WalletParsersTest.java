package io.timecoin.timecli;

import static io.timecoin.parsers.Parser.binary;
import static io.timecoin.parsers.Parser.hidden;
import static io.timecoin.parsers.Parser.text;

import io.timecoin.cli.CommandException;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.BincodeWriter;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.parsers.Parser;
import io.timecoin.parsers.ParsersContract;
import io.timecoin.timecli.wallet.session.TimeRange;
import io.timecoin.wallet.DepositCursor;
import io.timecoin.wallet.LegacyWallet;
import io.timecoin.wallet.Mnemonic;
import io.timecoin.wallet.OwnedKey;
import io.timecoin.wallet.WalletException;
import java.util.List;
import java.util.Optional;

/** The parsers of the wallet and of its command line. */
class WalletParsersTest extends ParsersContract {
    @Override
    public List<Parser> parsers() {
        return List.of(
                binary("wallet of the reference node", LegacyWallet::parse, legacyWallet())
                        .refusingWith(WalletException.class),
                binary(
                        "wallet",
                        hidden("io.timecoin.wallet.WalletCodec", "read"),
                        Bytes.utf8(
"""
{"network": "Testnet", "chainId": "%1$s", "entropy": "%1$s", "derived": 1, "imported": ["%1$s"],
 "labels": {"%2$s": "a"}, "watched": ["%2$s"], "pending": [{"transaction": "%3$s", "signedAt": 1}],
 "reconciliation": {"restored": true, "height": 1, "lastUntagged": "%1$s", "readThrough": 1,
 "ofOtherCopies": [["%1$s", 1]]}, "orders": [{"id": "a", "to": [["%2$s", 1]],
 "parts": [{"txid": "%1$s", "fee": 1}]}]}
"""
                                        .formatted(
                                                HEX,
                                                ADDRESS,
                                                Bincode.encode(new Transaction(1, List.of(), List.of(), 0, 0))
                                                        .toHex()))),
                text("mnemonic", Mnemonic::parse, "abandon ".repeat(11) + "about").refusingWith(WalletException.class),
                text("cursor of deposits", DepositCursor::parse, "12:3:" + HEX),
                text(
                                "payment request",
                                hidden("io.timecoin.timecli.wallet.payment.PaymentRequest", "parse"),
                                ADDRESS + "?amount=1.5&label=a")
                        .refusingWith(CommandException.class),
                text("time", time -> TimeRange.parse(Optional.of(time), Optional.of(time)), "2026-01-31T12:00:00Z")
                        .refusingWith(CommandException.class));
    }

    /** No search finds a key that matches its address. */
    private static Bytes legacyWallet() {
        Bytes seed = Bytes.fromHex(HEX);
        OwnedKey key = OwnedKey.of(seed);
        return new BincodeWriter()
                .u32(1)
                .u32(1)
                .raw(seed)
                .raw(key.publicKey().bytes())
                .text(key.address(NetworkType.TESTNET).toString())
                .u64(1)
                .bool(true)
                .text("label")
                .toBytes();
    }
}

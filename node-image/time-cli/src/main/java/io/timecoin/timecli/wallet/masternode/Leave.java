package io.timecoin.timecli.wallet.masternode;

import io.timecoin.api.RpcException;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MembershipRecord;
import io.timecoin.timecli.wallet.session.OnlineWallet;
import io.timecoin.wallet.Holdings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Deregisters a masternode. */
@Command(
        name = "leave",
        description =
                "Deregisters a masternode, by its key or from the wallet that owns its collateral. A"
                        + " network keeps at least three masternodes, so one of the last three waits.")
final class Leave extends MembershipRequest {

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "The masternode's private key in PEM. The collateral is spendable once it has left.")
    private Optional<Path> key = Optional.empty();

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Instead of --key: the name or public key of a masternode whose collateral this wallet owns.")
    private Optional<String> name = Optional.empty();

    Leave(CliContext context) {
        super(context);
    }

    @Override
    public Integer call() throws Exception {
        if (key.isPresent() == name.isPresent()) {
            throw CommandException.badInput("give either --key FILE or --name NAME");
        }
        if (name.isPresent()) {
            return send((online, holdings) -> byCollateral(online, holdings, name.orElseThrow()));
        }
        Signer masternode = readKey(key.orElseThrow());
        return send((online, holdings) -> byKey(online, holdings, masternode));
    }

    private Change byKey(OnlineWallet online, Holdings holdings, Signer key) throws RpcException, InterruptedException {
        CurrentRegistration newest = CurrentRegistration.of(online, holdings, key.publicKey());
        Member member =
                newest.masternode()
                        .orElseThrow(() ->
                                CommandException.badInput(
                                        "no masternode is registered with this key, or it has asked to leave already"
                                                + newest.remark()
                                                + "; nothing was sent"));
        quorum(online).leave(member);
        return new Change(
                "deregister " + member.name(),
                Optional.empty(),
                0,
                funding -> List.of(MembershipRecord.leave(online.wallet().chainId(), funding.firstInput(), key)));
    }

    private Change byCollateral(OnlineWallet online, Holdings holdings, String name)
            throws RpcException, InterruptedException {
        List<PublicKey> matching =
                holdings.entries().stream()
                        .flatMap(entry -> entry.masternode().stream())
                        .filter(one -> one.name().equals(name) || one.publicKey().toHex().equals(name))
                        .map(Member::publicKey)
                        .distinct()
                        .toList();
        if (matching.size() != 1) {
            List<String> owned =
                    holdings.entries().stream()
                            .flatMap(entry -> entry.masternode().stream())
                            .map(one -> one.name() + " (" + one.publicKey().toHex() + ")")
                            .toList();
            throw CommandException.badInput(
                    "%d masternodes of this wallet are called %s; it owns the collateral of: %s"
                            .formatted(matching.size(), name, owned.isEmpty() ? "none" : String.join(", ", owned)));
        }
        // The wallet may also hold the collateral of an earlier registration, which no longer
        // counts.
        CurrentRegistration newest = CurrentRegistration.of(online, holdings, matching.getFirst());
        if (newest.masternode().isEmpty() || newest.deposit().isEmpty()) {
            throw CommandException.badInput(
                    "%s has asked to leave already, or is registered with other collateral now%s; nothing was sent"
                            .formatted(name, newest.remark()));
        }
        quorum(online).leave(newest.masternode().get());
        return new Change("deregister " + name, newest.deposit(), 0, _ -> List.of());
    }
}

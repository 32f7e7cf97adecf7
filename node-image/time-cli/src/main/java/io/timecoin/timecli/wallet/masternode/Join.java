package io.timecoin.timecli.wallet.masternode;

import io.timecoin.api.Calls;
import io.timecoin.api.RpcException;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.InputParser;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MembershipRecord;
import io.timecoin.timecli.wallet.session.OnlineWallet;
import io.timecoin.wallet.Coin;
import io.timecoin.wallet.Holdings;
import io.timecoin.wallet.Wallet;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Registers a masternode. */
@Command(
        name = "join",
        description =
                "Registers a masternode and locks its collateral, which this wallet keeps owning. For a"
                        + " registered key it changes the tier, name or reward address.")
final class Join extends MembershipRequest {

    @Option(
            names = "--key",
            required = true,
            paramLabel = "FILE",
            description = "The masternode's private key in PEM, which signs the record.")
    private Path key = Path.of("");

    @Option(
            names = "--tier",
            required = true,
            description = "${COMPLETION-CANDIDATES}: sets the collateral and the share of rewards.")
    private MasternodeTier tier = MasternodeTier.FREE;

    @Option(names = "--name", required = true, description = "The masternode's name.")
    private String name = "";

    @Option(
            names = "--reward",
            paramLabel = "ADDRESS",
            description =
                    "The address that receives its rewards. Default: as registered, or else the wallet's first address.")
    private Optional<String> reward = Optional.empty();

    Join(CliContext context) {
        super(context);
    }

    @Override
    public Integer call() throws Exception {
        if (!MembershipRecord.NAME.matcher(name).matches()) {
            throw CommandException.badInput(
                    "a name has 1 to 64 letters, digits, dots, dashes and underscores, not \"" + name + "\"");
        }
        Signer masternode = readKey(key);
        return send((online, holdings) -> change(online, holdings, masternode));
    }

    private Change change(OnlineWallet online, Holdings holdings, Signer masternode)
            throws RpcException, InterruptedException {
        Genesis genesis = online.client().call(Calls.genesis());
        if (!genesis.admission().admits(tier, genesis.type())) {
            throw CommandException.badInput(
                    "this network admits no masternodes of the tier " + tier.wireName() + "; nothing was sent");
        }
        CurrentRegistration newest = CurrentRegistration.of(online, holdings, masternode.publicKey());
        Optional<Member> present = newest.masternode();
        Member member = member(online.wallet(), masternode, present);
        if (present.equals(Optional.of(member))) {
            throw CommandException.badInput(
                    name
                            + " is already registered with this tier and reward address"
                            + newest.remark()
                            + "; nothing was sent");
        }
        if (present.isEmpty()) {
            QuorumCheck quorum = quorum(online);
            quorum.join(member, quorum.addsAbsentVoter(member) ? queued(online, holdings) : List.of());
        }
        Optional<Coin> deposit = newest.deposit();
        Hash chain = online.wallet().chainId();
        String summary =
                "%s %s as %s, with rewards to %s"
                        .formatted(
                                present.isPresent() ? "re-register" : "register",
                                name,
                                tier.wireName(),
                                member.rewardAddress());
        return new Change(
                summary,
                deposit,
                tier.collateral(),
                funding -> {
                    MembershipRecord join =
                            MembershipRecord.join(member, funding.owner(), chain, funding.firstInput(), masternode);
                    // The chain ignores a second registration unless the first one ends before it.
                    return present.isPresent() && deposit.isEmpty()
                            ? List.of(MembershipRecord.leave(chain, funding.firstInput(), masternode), join)
                            : List.of(join);
                });
    }

    /** Masternodes that vote or soon will: those with this wallet's collateral, and those in the mempool. */
    private static List<Member> queued(OnlineWallet online, Holdings holdings)
            throws RpcException, InterruptedException {
        List<Member> queued = new ArrayList<>();
        holdings.entries().forEach(entry -> entry.masternode().ifPresent(queued::add));
        for (MembershipRecord record : CurrentRegistration.inMempool(online)) {
            if (record instanceof MembershipRecord.Join join) {
                queued.add(join.member());
            }
        }
        return queued;
    }

    private Member member(Wallet wallet, Signer masternode, Optional<Member> present) {
        Address receiver =
                reward.or(() -> present.map(Member::rewardAddress))
                        .map(InputParser::address)
                        .orElseGet(() -> wallet.addresses(0, 1).getFirst());
        if (receiver.network() != wallet.network()) {
            throw CommandException.badInput(receiver + " is an address of the " + receiver.network().wireName());
        }
        return new Member(masternode.publicKey(), tier, receiver.toString(), name);
    }
}

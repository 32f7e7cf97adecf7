package io.timecoin.timenet.command;

import io.timecoin.cli.CommandException;
import io.timecoin.crds.v1alpha1.spec.Admission;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.MemberStatus;
import io.timecoin.crds.v1alpha1.status.SeatsStatus;
import io.timecoin.crds.v1alpha1.status.StandbyStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.timenet.output.ResourceText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The change that {@code timenet endorse} applies to a network.
 *
 * @param endorsed the new {@code spec.endorse}
 * @param report one line per masternode that describes the effect
 */
record EndorsementChange(List<String> endorsed, List<String> report) {
    /** Prefixes are rejected: anyone can register a masternode whose ID starts like another's. */
    private static final Pattern NODE_ID = Pattern.compile("[0-9a-fA-F]{64}");

    /**
     * Returns the distinct node IDs in the arguments, in lower case.
     *
     * @throws CommandException if an argument is not a node ID
     */
    static List<String> parse(List<String> arguments) {
        for (String argument : arguments) {
            if (!NODE_ID.matcher(argument).matches()) {
                throw CommandException.badInput(
                        "\"%s\" is not a node ID of 64 hex digits; the masternode's owner finds it in timenet status"
                                .formatted(argument));
            }
        }
        return arguments.stream().map(id -> id.toLowerCase(Locale.ROOT)).distinct().toList();
    }

    /** Adds endorsements. Fails if the chain is closed or a masternode belongs to this network. */
    static EndorsementChange endorse(TimeNetworkSpec spec, TimeNetworkStatus status, List<String> ids) {
        if (spec.chain().join() == null && isClosed(spec, status)) {
            throw CommandException.badInput(
                    "spec.chain.admission is Closed, so no other masternode can get a seat on this chain");
        }
        refuseOwn(status, ids);
        return new EndorsementChange(
                Stream.concat(spec.endorse().stream(), ids.stream()).distinct().toList(),
                ids.stream().map(id -> "endorsed %s: %s".formatted(label(status, id), outlook(status, id))).toList());
    }

    /** A spec that omits the admission leaves it to the genesis. From rule set 3 on, only an open chain has seats. */
    private static boolean isClosed(TimeNetworkSpec spec, TimeNetworkStatus status) {
        return spec.chain().admissionOrDefault() == Admission.CLOSED
                || Optional.ofNullable(status.chain())
                        .filter(chain -> chain.seats() == null)
                        .map(ChainStatus::rules)
                        .filter(rules -> rules.inForce() >= RuleSet.THIRD.number())
                        .isPresent();
    }

    /** Withdraws endorsements. Fails for this network's own masternodes, unless the spec lists them. */
    static EndorsementChange withdraw(TimeNetworkSpec spec, TimeNetworkStatus status, List<String> ids) {
        refuseOwn(status, ids.stream().filter(id -> !spec.endorse().contains(id)).toList());
        return new EndorsementChange(
                spec.endorse().stream().filter(id -> !ids.contains(id)).toList(),
                ids.stream().map(id -> withdrawal(spec, status, id)).toList());
    }

    private static void refuseOwn(TimeNetworkStatus status, List<String> ids) {
        Optional<String> own =
                status.members().stream()
                        .filter(member -> ids.stream().anyMatch(id -> id.equals(member.nodeId())))
                        .map(MemberStatus::pod)
                        .findFirst();
        if (own.isPresent()) {
            throw CommandException.badInput(
                    "%s belongs to this network, which always endorses its own masternodes; the other owners run timenet endorse on their networks"
                            .formatted(own.get()));
        }
    }

    private static String withdrawal(TimeNetworkSpec spec, TimeNetworkStatus status, String id) {
        if (!spec.endorse().contains(id)) {
            return label(status, id) + " is not endorsed: nothing to do";
        }
        boolean wasSeated = isVoter(status, id) || standby(status, id).filter(StandbyStatus::unseated).isPresent();
        return "withdrew the endorsement of "
                + label(status, id)
                + (wasSeated ? ": it was seated already, and can vote for as long as it is registered" : "");
    }

    private static String outlook(TimeNetworkStatus status, String id) {
        ChainStatus chain = status.chain();
        SeatsStatus seats = chain == null ? null : chain.seats();
        if (chain == null || seats == null) {
            return "this takes effect on an open chain once rule set 3 is active";
        }
        if (isVoter(status, id)) {
            return "it has a seat already";
        }
        Optional<StandbyStatus> standby = standby(status, id);
        if (standby.isEmpty() && seats.waiting().size() == seats.standbys()) {
            return "no such standby is registered yet; check the ID with its owner";
        }
        return seats.held() >= chain.quorum()
                ? "it gets a seat once it follows the chain; timenet status shows it"
                : "this network has %d of the %d votes that a seat needs, so other owners must endorse it too"
                        .formatted(seats.held(), chain.quorum());
    }

    private static boolean isVoter(TimeNetworkStatus status, String id) {
        return Stream.ofNullable(status.chain())
                .flatMap(chain -> chain.masternodes().stream())
                .anyMatch(voter -> voter.nodeId().equals(id));
    }

    private static Optional<StandbyStatus> standby(TimeNetworkStatus status, String id) {
        return Optional.ofNullable(status.chain()).map(ChainStatus::seats).stream()
                .flatMap(seats -> seats.waiting().stream())
                .filter(one -> one.nodeId().equals(id))
                .findFirst();
    }

    private static String label(TimeNetworkStatus status, String id) {
        String prefix = ResourceText.shortHash(id);
        return standby(status, id)
                .map(StandbyStatus::name)
                .map(name -> "%s (%s)".formatted(name, prefix))
                .orElse(prefix);
    }
}

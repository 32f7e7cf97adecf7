package io.timecoin.node.peers;

import io.timecoin.node.peers.api.LocalNode;
import io.timecoin.node.peers.api.PeerEffect;
import io.timecoin.node.peers.api.PeerSettings;
import io.timecoin.node.step.Step;

/** The state that the components of the peer table share. */
record PeerContext(
        PeerSettings settings,
        LocalNode local,
        Sessions sessions,
        InboundPolicy inbound,
        PeerAddressBook book,
        KnownPeers known,
        DialTargets targets,
        Dialer dialer,
        PeerDiscovery discovery,
        PeerCounts counts,
        DuplicateKeyReports duplicateKeys,
        Step<PeerEffect> out) {
    static PeerContext create(PeerSettings settings, LocalNode local) {
        Step<PeerEffect> out = new Step<>();
        Sessions sessions = new Sessions();
        PeerAddressBook book = new PeerAddressBook(settings.candidates().maxKnown());
        DialTargets targets = new DialTargets(sessions::connected);
        Dialer dialer = new Dialer(local, settings, sessions::connected, targets, book, out);
        return new PeerContext(
                settings,
                local,
                sessions,
                new InboundPolicy(settings, out),
                book,
                new KnownPeers(out),
                targets,
                dialer,
                new PeerDiscovery(local, settings, sessions, dialer, out),
                new PeerCounts(),
                new DuplicateKeyReports(),
                out);
    }
}

package io.timecoin.node.peers;

import io.timecoin.node.step.Step;

/** The state that the components of the peer table share. */
record PeerContext(
        PeerSettings settings,
        LocalNode local,
        Sessions sessions,
        InboundPolicy inbound,
        PeerAddressBook book,
        Dialling dialling,
        PeerSearch search,
        PeerCounts counts,
        DuplicateKeys twins,
        Step<PeerEffect> out) {
    static PeerContext create(PeerSettings settings, LocalNode local) {
        Step<PeerEffect> out = new Step<>();
        Sessions sessions = new Sessions();
        PeerAddressBook book = new PeerAddressBook(settings.candidates().maxKnown());
        Dialling dialling = new Dialling(local, settings, sessions::connected, book, out);
        return new PeerContext(
                settings,
                local,
                sessions,
                new InboundPolicy(settings, out),
                book,
                dialling,
                new PeerSearch(local, settings, sessions, dialling, out),
                new PeerCounts(),
                new DuplicateKeys(),
                out);
    }
}

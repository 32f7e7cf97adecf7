package io.timecoin.node.peers.api;

import io.timecoin.node.peers.api.PeerSettings.Backoff;
import io.timecoin.node.peers.api.PeerSettings.Pings;
import io.timecoin.node.peers.api.PeerSettings.Slots;
import java.time.Duration;

/** Builds peer settings that differ from the defaults. */
public final class PeerSettingsBuilder {
    private static final PeerSettings DEFAULTS = PeerSettings.defaults();

    private Duration directionGrace = DEFAULTS.directionGrace();
    private Backoff backoff = DEFAULTS.backoff();
    private Pings pings = DEFAULTS.pings();
    private Slots slots = DEFAULTS.slots();
    private Encryption encryption = DEFAULTS.encryption();

    public PeerSettingsBuilder directionGrace(Duration grace) {
        directionGrace = grace;
        return this;
    }

    public PeerSettingsBuilder backoff(Duration initial, Duration max) {
        backoff = new Backoff(initial, max);
        return this;
    }

    public PeerSettingsBuilder pingInterval(Duration interval) {
        pings = new Pings(interval, pings.maxMissed());
        return this;
    }

    public PeerSettingsBuilder slots(Slots limits) {
        slots = limits;
        return this;
    }

    public PeerSettingsBuilder encryption(Encryption policy) {
        encryption = policy;
        return this;
    }

    public PeerSettings build() {
        return new PeerSettings(
                DEFAULTS.handshakeTimeout(),
                directionGrace,
                backoff,
                pings,
                slots,
                DEFAULTS.candidates(),
                DEFAULTS.bans(),
                encryption);
    }
}

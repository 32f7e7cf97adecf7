package io.timecoin.node;

import com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Gives tests the SHA-256 and AES that a node has. Java's own take half of a simulation's time under C1. It applies to every
 * module that depends on these fixtures.
 */
public final class NativeCryptography implements LauncherSessionListener {
    @Override
    public void launcherSessionOpened(LauncherSession session) {
        AmazonCorrettoCryptoProvider.install();
    }
}

package io.timecoin.node;

import com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Installs the node's native SHA-256 and AES for tests, because Java's own take half of a simulation's time under C1.
 * This applies to every module that depends on these fixtures.
 */
public final class NativeCryptography implements LauncherSessionListener {
    @Override
    public void launcherSessionOpened(LauncherSession session) {
        AmazonCorrettoCryptoProvider.install();
    }
}

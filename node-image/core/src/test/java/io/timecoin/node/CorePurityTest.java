package io.timecoin.node;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.timecoin.node.crypto.PerThread;
import io.timecoin.node.finality.Finality;
import io.timecoin.node.loop.EventLoop;
import io.timecoin.node.loop.Inbox;
import java.io.File;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The core is deterministic: the same events give the same effects on every machine (node-image/FAULTS.md). */
@Tag("slow")
class CorePurityTest {
    private static final JavaClasses CORE =
            new ClassFileImporter()
                    .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                    // After packaging, the protocol module's tests are on the class path as a jar.
                    .withImportOption(location -> !location.contains("-tests.jar"))
                    .importPackages("io.timecoin.node");

    @Test
    void theCoreHasNoSocketFileThreadOrLogger() {
        noClasses()
                .that()
                .doNotBelongToAnyOf(PerThread.class)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "java.net..",
                        "java.nio.channels..",
                        "java.nio.file..",
                        "org.slf4j..",
                        "io.netty..",
                        "org.rocksdb..")
                .orShould()
                .dependOnClassesThat()
                .belongToAnyOf(File.class, Files.class, Thread.class, ThreadLocal.class)
                .check(CORE);
    }

    @Test
    void onlyTheEventLoopTakesWorkFromOtherThreads() {
        noClasses()
                .that()
                .doNotBelongToAnyOf(PerThread.class, EventLoop.class, Inbox.class)
                .should()
                .dependOnClassesThat()
                .resideInAPackage("java.util.concurrent..")
                .check(CORE);
    }

    /** {@link Finality} holds the older rules only while they are in force, so nothing else may reach them. */
    @Test
    void ruleSet4NeverCallsWhatOnlyEarlierRuleSetsNeed() {
        noClasses()
                .that()
                .resideOutsideOfPackage("..finality.handover..")
                .and()
                .doNotBelongToAnyOf(Finality.class)
                .should()
                .dependOnClassesThat()
                .resideInAPackage("..finality.handover..")
                .check(CORE);
    }

    @Test
    void theCoreHasNoClock() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(Clock.class)
                .orShould()
                .callMethod(Instant.class, "now")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .check(CORE);
    }

    @Test
    void theCoreHasNoChance() {
        noClasses()
                .that()
                .doNotHaveSimpleName("SeedAsRandom")
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(Random.class, SecureRandom.class)
                .orShould()
                .callMethod(Math.class, "random")
                .check(CORE);
    }

    @Test
    void theCoreHasNoCollectionWhoseOrderDependsOnTheProcess() {
        noClasses().should().dependOnClassesThat().belongToAnyOf(HashMap.class, HashSet.class).check(CORE);
    }
}

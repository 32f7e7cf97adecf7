package io.timecoin.timenet;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.cli.context.StateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the launcher in a minimal checkout, with stubs for Maven and the JDK. */
class LauncherTest {
    private static final Path LAUNCHER = Path.of("../..", "timenet");

    private static final String MAVEN =
            """
            #!/bin/sh
            echo "mvn $*" >>"$CALLS"
            [ ! -e "$CALLS.fail" ] || { echo "cannot find symbol"; exit 1; }
            mkdir -p operator/timenet/target/lib node-image/time-cli/target/lib node-image/node/target/lib
            touch node-image/node/target/lib/b.jar node-image/node/target/lib/Z.jar
            mkdir -p node-image/node/target/native
            echo "build $BUILD" >node-image/node/target/native/library.so
            echo "build $BUILD" >node-image/node/target/time-node.jar
            """;

    private static final String JAVA =
            """
            #!/bin/sh
            for argument; do echo "java $argument" >>"$CALLS"; done
            echo "locale $LC_ALL" >>"$CALLS"
            [ "$argument" != wait-for-input ] || { echo started; cat; }
            """;

    /** A stub with conda's syntax: {@code create -y -c CHANNEL -p FOLDER PACKAGE}. */
    private static final String PACKAGE_MANAGER =
            """
            #!/bin/sh
            [ "$1" != -q ] || exit 0
            echo "installed $7" >>"$CALLS"
            mkdir -p "${6:?}/lib" "$6/bin"
            case $7 in
                maven=*) cp mvn "$6/bin" ;;
                *) cp -R "jdk 99" "$6/lib/jvm" ;;
            esac
            """;

    private final Path checkout;
    private final Path tools;
    private final Path calls;
    private String program = "timenet";

    LauncherTest(@TempDir Path temporary) throws IOException {
        // The launcher resolves links, and the temporary folder of macOS is behind one.
        Path folder = temporary.toRealPath();
        checkout = folder.resolve("a check out");
        tools = folder.resolve("some tools");
        calls = folder.resolve("calls");
    }

    @BeforeEach
    void makeCheckout() throws IOException {
        for (String module :
                List.of(
                        "crds",
                        "node-image",
                        "operator/rollout",
                        "operator/platform",
                        "operator/console",
                        "e2e/simulator",
                        "e2e/bench",
                        "operator/timenet")) {
            Files.createDirectories(checkout.resolve(module).resolve("src/main"));
            Files.writeString(checkout.resolve(module).resolve("pom.xml"), "");
        }
        Files.writeString(checkout.resolve("pom.xml"), "");
        script(checkout.resolve("timenet"), Files.readString(LAUNCHER));
        script(tools.resolve("mvn"), MAVEN);
        // The real one would wait for the writes of all other tests.
        script(tools.resolve("sync"), "#!/bin/sh\n");
        jdk(tools.resolve("jdk 25"), "25.0.1");
        jdk(tools.resolve("jdk 17"), "17.0.15");
    }

    @Test
    void theFirstRunBuildsAndTheNextDoesNot() throws Exception {
        Result first = launch("jdk 25", "status", "-n", "my net");
        List<String> firstCalls = takeCalls();
        Result second = launch("jdk 25", "status");

        assertThat(first.code()).isZero();
        assertThat(first.output()).contains("building the project");
        assertThat(firstCalls)
                .anyMatch(call -> call.startsWith("mvn") && call.contains("package"))
                .contains(
                        "java -Dtimenet.home=" + checkout,
                        "java " + copy(1).resolve("operator/timenet/target/lib/*"),
                        "java io.timecoin.timenet.Timenet",
                        "java my net");
        assertThat(second.output()).isEmpty();
        assertThat(takeCalls()).noneMatch(call -> call.startsWith("mvn"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sim", "bench"})
    void theLaboratoryIsBuiltOnlyForItsOwnCommands(String command) throws Exception {
        assertThat(buildsOf("up")).singleElement().asString().contains("node-image/node").doesNotContain("e2e/");
        assertThat(buildsOf(command)).singleElement().asString().contains("e2e/bench");
        assertThat(buildsOf(command)).isEmpty();

        touchLater(checkout.resolve("e2e/simulator/src/main/A.java"));
        assertThat(buildsOf("up")).isEmpty();
        assertThat(buildsOf(command)).hasSize(1);
    }

    @Test
    void theLaboratoryIsBuiltAgainAfterACleanAndABuildWithoutIt() throws Exception {
        buildsOf("sim");
        StateFiles.deleteTree(checkout.resolve("node-image/node/target"));

        assertThat(buildsOf("up")).hasSize(1);
        assertThat(buildsOf("sim")).singleElement().asString().contains("e2e/bench");
    }

    private List<String> buildsOf(String command) throws Exception {
        assertThat(launch("jdk 25", command).code()).isZero();
        return takeCalls().stream().filter(call -> call.startsWith("mvn")).toList();
    }

    @Test
    void theProgramLearnsHowTheShellReachesIt() throws Exception {
        script(tools.resolve("in checkout"), "#!/bin/sh\ncd \"$CHECKOUT\" && exec ./timenet ls\n");
        script(checkout.resolve("time-cli"), "#!/bin/sh\n");
        program = tools.resolve("in checkout").toString();
        Map<String, String> environment = Map.of("CHECKOUT", checkout.toString());

        launch(environment, "jdk 25");
        assertThat(takeCalls()).contains("java -Dtimenet.typed=./timenet", "java -Dtime-cli.typed=./time-cli");

        program = Files.createSymbolicLink(tools.resolve("timenet"), checkout.resolve("timenet")).toString();
        launch("jdk 25", "ls");
        assertThat(takeCalls())
                .contains("java -Dtimenet.typed=timenet", "java -Dtime-cli.typed=" + checkout.resolve("time-cli"));
    }

    @Test
    void aChangedSourceIsBuiltAgainAndAChangedTestIsNot() throws Exception {
        launch("jdk 25", "ls");
        Path test = checkout.resolve("operator/timenet/src/test/ATest.java");
        Files.createDirectories(test.getParent());
        touchLater(test);
        takeCalls();
        launch("jdk 25", "ls");
        List<String> afterTest = takeCalls();
        touchLater(checkout.resolve("operator/timenet/src/main/A.java"));
        launch("jdk 25", "ls");

        assertThat(afterTest).noneMatch(call -> call.startsWith("mvn"));
        assertThat(takeCalls()).anyMatch(call -> call.startsWith("mvn"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"shared", "local", "testnet", "images", "cluster", "check"})
    void aChangedSourceInAnyModuleOfTimenetIsBuiltAgain(String part) throws Exception {
        Path sources = checkout.resolve("operator/timenet-" + part + "/src/main");
        Files.createDirectories(sources);
        launch("jdk 25", "ls");
        takeCalls();
        touchLater(sources.resolve("A.java"));
        launch("jdk 25", "ls");

        assertThat(takeCalls()).anyMatch(call -> call.startsWith("mvn"));
    }

    @Test
    void aRunningProgramKeepsItsFilesThroughBuildsAndCleansUntilItEnds() throws Exception {
        Process node = start(Map.of("BUILD", "1"), "jdk 25", "time-node", "wait-for-input");
        try {
            assertThat(node.inputReader(StandardCharsets.UTF_8).lines().anyMatch("started"::equals)).isTrue();
            Path files = copy(1).resolve("node-image/node/target");
            assertThat(takeCalls())
                    .contains(
                            "java -Djava.library.path=" + files.resolve("native"),
                            "java %1$s/time-node.jar:%1$s/lib/Z.jar:%1$s/lib/b.jar".formatted(files));

            touchLater(checkout.resolve("operator/timenet/src/main/A.java"));
            launch(Map.of("BUILD", "2"), "jdk 25", "ls");
            launch(Map.of("BUILD", "3"), "jdk 25", "ls");
            StateFiles.deleteTree(checkout.resolve("node-image/node/target"));

            assertThat(files.resolve("native/library.so")).hasContent("build 1");
            assertThat(files.resolve("time-node.jar")).hasContent("build 1");
            assertThat(takeCalls())
                    .contains("java -XX:AOTCacheOutput=" + copy(3).resolve("classes.aot"))
                    .noneMatch(call -> call.contains(copy(1).toString()));
        } finally {
            node.getOutputStream().close();
        }
        finish(node);
        launch("jdk 25", "ls");

        assertThat(StateFiles.names(checkout.resolve(".timenet/programs"))).containsExactlyInAnyOrder("3", "4");
    }

    @Test
    void aBuildThatFailsShowsItsLogAndRunsNothing() throws Exception {
        Files.writeString(Path.of(calls + ".fail"), "");

        Result result = launch("jdk 25", "up");

        assertThat(result.code()).isEqualTo(1);
        assertThat(result.output()).contains("cannot find symbol", "the build failed", "build.log");
        assertThat(takeCalls()).noneMatch(call -> call.startsWith("java"));
        assertThat(checkout.resolve(".timenet/lock")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"check", "wait"})
    void aCommandThatGivesAVerdictReportsAFailedSetUp(String command) throws Exception {
        Files.writeString(Path.of(calls + ".fail"), "");

        assertThat(launch("jdk 25", command).code()).as("failed build").isEqualTo(3);
        Map<String, String> bare = machineWithoutTools("brew");
        assertThat(launch(bare, "jdk 17", command).code()).as("no JDK").isEqualTo(3);
        assertThat(launch(bare, "jdk 99", command).code()).as("no Maven").isEqualTo(3);
    }

    @Test
    void twoAtOnceBuildOnce() throws Exception {
        Process one = start("jdk 25", "ls");
        Process other = start("jdk 25", "ls");

        assertThat(finish(one).code()).isZero();
        assertThat(finish(other).code()).isZero();
        assertThat(takeCalls()).filteredOn(call -> call.startsWith("mvn")).hasSize(1);
    }

    @Test
    void aLockWhoseOwnerIsGoneIsTakenOver() throws Exception {
        Path lock = Files.createDirectories(checkout.resolve(".timenet/lock"));
        Process gone = new ProcessBuilder("true").start();
        gone.waitFor();
        Files.writeString(lock.resolve("pid"), Long.toString(gone.pid()));

        assertThat(launch("jdk 25", "ls").code()).isZero();
    }

    @Test
    void testHandsOverWithTheJdkAndKeepsTheExitCode() throws Exception {
        script(checkout.resolve(".ci/test"), "#!/bin/sh\necho \"$JAVA_HOME $*\"\nexit 7\n");

        Result result = launch("jdk 25", "test", "--all", "-o");

        assertThat(result.code()).isEqualTo(7);
        assertThat(result.output()).isEqualTo(tools.resolve("jdk 25") + " --all -o\n");
        assertThat(checkout.resolve(".timenet/lock")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({
        "time-cli, io.timecoin.timecli.TimeCli",
        "time-node, io.timecoin.node.app.Main",
    })
    void otherProgramsAreBuiltAndStartedToo(String other, String mainClass) throws Exception {
        program = other;
        script(checkout.resolve(program), Files.readString(Path.of("../..", program)));

        Result result = launch("jdk 25", "keys", "show", "my key.pem");

        assertThat(result.code()).as(result.output()).isZero();
        assertThat(takeCalls())
                .anyMatch(call -> call.startsWith("mvn"))
                .containsSubsequence("java " + mainClass, "java keys", "java show", "java my key.pem");
    }

    @Test
    void aReleaseIsBuiltWithAllThatOthersNeed() throws Exception {
        Result result = launch("jdk 25", "release", "--registry", "r.example");

        assertThat(result.code()).as(result.output()).isZero();
        assertThat(takeCalls())
                .anyMatch(call -> call.contains("operator/controller -am -Prelease deploy"))
                .containsSubsequence("java io.timecoin.release.Release", "java --registry", "java r.example");
    }

    @ParameterizedTest
    @ValueSource(strings = {"test", "sim", "bench", "release"})
    void aPackageRunsOnItsOwnJavaAndBuildsNothing(String ofACheckout) throws Exception {
        script(checkout.resolve("java/bin/java"), JAVA);
        Files.createDirectories(checkout.resolve(".timenet"));

        Result listed = launch("jdk 17", "ls");
        List<String> started = takeCalls();
        Result tested = launch("jdk 17", ofACheckout);

        assertThat(listed.code()).as(listed.output()).isZero();
        assertThat(started).contains("java ls").noneMatch(call -> call.startsWith("mvn"));
        assertThat(tested.code()).isEqualTo(2);
        assertThat(tested.output()).contains(ofACheckout + " works in a checkout of the project only");
    }

    @Test
    void anOldJdkIsPassedOver() throws Exception {
        Result result = launch("jdk 17", "ls");

        assertThat(takeCalls()).as(result.output()).noneMatch(call -> call.startsWith("java"));
    }

    @Test
    void theRequiredJdkIsPreferredAndANewerOneIsUsedWithANotice() throws Exception {
        Map<String, String> environment = machineWithoutTools("brew");
        environment.put("HOME", tools.toString());
        script(tools.resolve("bare/mvn"), MAVEN);
        jdk(tools.resolve(".jdks/a"), "101");

        assertThat(launch(environment, "jdk 17", "ls").output()).contains(".jdks/a is not JDK 99");

        jdk(tools.resolve(".jdks/b"), "99.0.1");
        touchLater(checkout.resolve("operator/timenet/src/main/A.java"));
        assertThat(launch(environment, "jdk 17", "ls").output()).contains("building").doesNotContain("is not JDK");
    }

    @Test
    void withoutALocaleJavaStillFindsFilesBeyondAscii() throws Exception {
        launch(Map.of("LC_ALL", "C"), "jdk 25", "ls");

        assertThat(takeCalls()).contains("locale C.UTF-8");
    }

    @Test
    void nativeLibrariesAreNotUnpackedAndCachesHoldNoMachineCode() throws Exception {
        launch("jdk 25", "ls");

        assertThat(takeCalls())
                .as("the training runs of timenet and time-cli, and the command")
                .filteredOn(
                        Set.of(
                                        "java -Djava.library.path=" + copy(1).resolve("node-image/node/target/native"),
                                        "java -Dcom.amazon.corretto.crypto.provider.useExternalLib=true",
                                        "java -XX:-AOTAdapterCaching")
                                ::contains)
                .hasSize(9);
    }

    @ParameterizedTest
    @CsvSource({
        "JAVA_TOOL_OPTIONS, -Xshare:off, false",
        "JDK_JAVA_OPTIONS, -Da=b -XX:SharedArchiveFile=own.jsa, false",
        "_JAVA_OPTIONS, -XX:ArchiveClassesAtExit=own.jsa, false",
        "JAVA_TOOL_OPTIONS, -Da=b, true"
    })
    void theCacheYieldsToAnOptionThatJavaRefusesBesideIt(String variable, String options, boolean isUsed)
            throws Exception {
        launch(Map.of(variable, options), "jdk 25", "ls");

        assertThat(takeCalls())
                .contains("java ls")
                .filteredOn(call -> call.startsWith("java -XX:AOTCache=") || call.startsWith("java -Dtimenet.cache="))
                .hasSize(isUsed ? 2 : 0);
    }

    @Test
    void missingToolsAreInstalledWithConsent() throws Exception {
        Map<String, String> environment = machineWithoutTools("micromamba");
        environment.put("TIMENET_INSTALL", "yes");

        Result result = launch(environment, "jdk 17", "ls");

        assertThat(result.code()).as(result.output()).isZero();
        assertThat(takeCalls()).containsSubsequence("installed openjdk=99", "installed maven=3.10", "java ls");
        assertThat(launch(environment, "jdk 17", "ls").output()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "brew, brew install openjdk@99",
        "apt-get, apt-get install -y openjdk-99-jdk-headless",
        "dnf, dnf install -y java-99-openjdk-devel java-99-openjdk-jmods",
        "pacman, pacman -S --noconfirm jdk99-openjdk"
    })
    void withoutConsentTheInstallCommandIsOnlyShown(String manager, String command) throws Exception {
        Result result = launch(machineWithoutTools(manager), "jdk 17", "ls");

        assertThat(result.code()).isEqualTo(1);
        assertThat(result.output()).contains("no JDK 99", command, "TIMENET_INSTALL=yes");
        assertThat(takeCalls()).isEmpty();
    }

    @Test
    void aPackageManagerWithoutThatJdkIsNotOffered() throws Exception {
        Map<String, String> environment = machineWithoutTools("apt-get");
        script(tools.resolve("bare/apt-cache"), "#!/bin/sh\nexit 100\n");

        assertThat(launch(environment, "jdk 17", "ls").output()).contains("Temurin 99").doesNotContain("apt-get");
    }

    /**
     * Makes the launcher require a JDK that no machine has. PATH contains only basic programs and one stub package
     * manager.
     */
    private Map<String, String> machineWithoutTools(String manager) throws IOException {
        script(checkout.resolve("timenet"), Files.readString(LAUNCHER).replace("required=25", "required=99"));
        jdk(tools.resolve("jdk 99"), "99");
        Path bare = Files.createDirectories(tools.resolve("bare"));
        for (String name : "cat cp dirname find head id mkdir mv rm sed touch tr".split(" ", -1)) {
            script(bare.resolve(name), "#!/bin/sh\nPATH=/usr/bin:/bin exec " + name + " \"$@\"\n");
        }
        script(bare.resolve(manager), PACKAGE_MANAGER);
        script(bare.resolve("apt-cache"), "#!/bin/sh\n");
        script(bare.resolve("sync"), "#!/bin/sh\n");
        script(bare.resolve("sudo"), "#!/bin/sh\nexit 1\n");
        return new HashMap<>(
                Map.of(
                        "PATH",
                        bare.toString(),
                        "XDG_DATA_HOME",
                        tools.resolve("data").toString(),
                        "TIMENET_INSTALL",
                        ""));
    }

    /** The folder that the programs of this build run from. */
    private Path copy(int build) {
        return checkout.resolve(".timenet/programs/" + build);
    }

    private record Result(int code, String output) {}

    private Result launch(String jdk, String... arguments) throws Exception {
        return finish(start(jdk, arguments));
    }

    private Result launch(Map<String, String> environment, String jdk, String... arguments) throws Exception {
        return finish(start(environment, jdk, arguments));
    }

    private Process start(String jdk, String... arguments) throws IOException {
        return start(Map.of(), jdk, arguments);
    }

    private Process start(Map<String, String> environment, String jdk, String... arguments) throws IOException {
        List<String> command =
                Stream.concat(Stream.of(checkout.resolve(program).toString()), Stream.of(arguments)).toList();
        ProcessBuilder builder = new ProcessBuilder(command).directory(tools.toFile()).redirectErrorStream(true);
        builder.environment().put("PATH", tools + ":/usr/bin:/bin");
        builder.environment().put("JAVA_HOME", tools.resolve(jdk).toString());
        builder.environment().put("CALLS", calls.toString());
        builder.environment().putAll(environment);
        return builder.start();
    }

    private static Result finish(Process process) throws Exception {
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        return new Result(process.exitValue(), output);
    }

    private List<String> takeCalls() throws IOException {
        List<String> lines = Files.exists(calls) ? Files.readAllLines(calls) : List.of();
        Files.deleteIfExists(calls);
        return lines;
    }

    private static void touchLater(Path file) throws IOException {
        Files.writeString(file, "");
        Files.setLastModifiedTime(file, FileTime.from(Instant.now().plusSeconds(60)));
    }

    private static void jdk(Path home, String version) throws IOException {
        script(home.resolve("bin/java"), JAVA);
        script(home.resolve("bin/javac"), JAVA);
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
    }

    private static void script(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}

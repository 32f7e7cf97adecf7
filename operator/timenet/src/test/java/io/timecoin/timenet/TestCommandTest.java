package io.timecoin.timenet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the scripts behind {@code timenet test} in a minimal repository, with a stub for Maven. */
class TestCommandTest {
    private static final String SKIPPED =
            """
            <testcase name="one" classname="a.OneIT"><skipped message="%s"/></testcase>
            """;

    private final Path checkout;
    private final Path tools;

    TestCommandTest(@TempDir Path folder) {
        checkout = folder.resolve("a check out");
        tools = folder.resolve("tools");
    }

    private record Result(int code, String output) {}

    @BeforeEach
    void createRepository() throws Exception {
        Files.createDirectories(checkout.resolve(".ci"));
        for (String name : List.of(".ci/test", ".ci/report", ".ci/allowed-skips")) {
            Files.copy(
                    Path.of("../..", name),
                    checkout.resolve(name),
                    StandardCopyOption.COPY_ATTRIBUTES);
        }
        write(".gitignore", ".timenet/\ntarget/\n");
        write(
                "pom.xml",
                "<module>base</module>\n<module>lib/core</module>\n<module>app</module>\n<module>other</module>\n");
        module("base", "Base", "none");
        module("lib/core", "Core", "Base");
        module("app", "App", "Core");
        module("other", "Other", "Base");
        maven(0);
        git("init --initial-branch=main");
        commit();
    }

    private void module(String folder, String name, String dependency) throws IOException {
        write(
                folder + "/pom.xml",
                "  <artifactId>%s</artifactId>\n      <artifactId>%s</artifactId>\n"
                        .formatted(name, dependency));
        write(folder + "/src/test/java/a/" + name + "Test.java", "");
        write(folder + "/src/test/java/a/Helper.java", "");
    }

    @Test
    void theQuickRunCleansAndNamesWhatItLeavesOut() throws Exception {
        Result result = test("-o");

        assertThat(result.code()).isZero();
        assertThat(result.output())
                .startsWith("mvn -B -ntp -T 1.5C clean verify -o\n")
                .contains("--all adds");
    }

    @Test
    void allAddsTheProfileAndKeepsMavensExitCode() throws Exception {
        maven(3);

        Result result = test("--all");

        assertThat(result.code()).isEqualTo(3);
        assertThat(result.output())
                .startsWith("mvn -B -ntp -T 1.5C -Pall -Dtests.everything=true clean verify\n")
                .doesNotContain("adds");
    }

    @Test
    void aModuleIsBuiltWithItsDependenciesAndTestedAlone() throws Exception {
        assertThat(test("lib/core/", "-o").output())
                .contains(
                        "-pl lib/core -am verify",
                        "-Dtest=a.CoreTest ",
                        "-Dit.test=none ",
                        " -Pall -o\n");
    }

    @Test
    void anUnknownModuleIsRefusedWithTheKnownOnes() throws Exception {
        Result result = test("core");

        assertThat(result.code()).isEqualTo(2);
        assertThat(result.output())
                .contains("there is no module core", "    lib/core\n")
                .doesNotContain("mvn");
    }

    @Test
    void changedTestsTheModulesThatDifferFromUpstreamAndTheirDependents() throws Exception {
        git("checkout --track -b work");
        write("lib/core/src/main/java/A.java", "");
        commit();

        assertThat(test("--changed").output())
                .contains(
                        "-pl lib/core,app -am verify -Dtest=a.CoreTest,a.AppTest ",
                        "-Dlint.modules=lib/core -DskipITs")
                .doesNotContain("clean");
    }

    @Test
    void changedCountsNewFilesAndIndirectDependents() throws Exception {
        write("base/src/main/java/A.java", "");

        assertThat(test("--changed", "HEAD").output()).contains("-pl base,lib/core,app,other ");
    }

    @Test
    void aChangeOutsideTheModulesTestsAllOfThem() throws Exception {
        write("docs/page.md", "");

        assertThat(test("--changed", "HEAD").output()).contains("-pl base,lib/core,app,other ");
    }

    @Test
    void withoutAChangeNothingRuns() throws Exception {
        assertThat(test("--changed", "main"))
                .isEqualTo(new Result(0, "timenet: nothing has changed since main\n"));
    }

    @Test
    void withoutAnUpstreamBranchChangedAsksForACommit() throws Exception {
        Result result = test("--changed");

        assertThat(result.code()).isEqualTo(2);
        assertThat(result.output()).contains("name a commit or branch").doesNotContain("mvn");
    }

    @Test
    void theClosingLinesNameSlowSkippedFlakyAndFailedTestsOfThisRun() throws Exception {
        Path earlier = report("a.EarlierIT", SKIPPED.formatted("of an earlier run"));
        Files.setLastModifiedTime(earlier, FileTime.from(Instant.EPOCH));
        report(
                "a.OneIT",
                SKIPPED.formatted("no &quot;docker&quot; here").repeat(2)
                        + """
                        <testcase name="three" classname="a.OneIT" time="1">
                          <flakyFailure message="once"/>
                        </testcase>
                        <testcase name="four" classname="a.OneIT">
                          <skipped type="org.opentest4j.TestAbortedException"><![CDATA[org.opentest4j.TestAbortedException: Assumption failed: needs /proc
                        \tat org.junit.jupiter.api]]></skipped>
                        </testcase>
                        <testcase name="five" classname="a.OneIT"><error message="always"/></testcase>
                        <testcase name="six" classname="a.OneIT"/>
                        """);

        Result result = test("--all");

        assertThat(result.code()).isZero();
        assertThat(result.output())
                .contains(
                        "72 s  a.OneIT\n",
                        "SKIPPED",
                        "2 a.OneIT: no \"docker\" here\n",
                        "1 a.OneIT: Assumption failed: needs /proc\n",
                        "FLAKY, passed only on a rerun; fix them:\na.OneIT.three\n",
                        "FAILED:\na.OneIT.five\n")
                .doesNotContain("earlier run")
                .endsWith("\n2 passed, 1 failed, 3 skipped\n");
    }

    @Test
    void inCiASkipFailsTheRunUnlessItIsListed() throws Exception {
        report("a.OneIT", SKIPPED.formatted("the previous release is not in this shallow clone"));
        Result listed = test(Map.of("CI", "true"), "--all");
        report("a.TwoIT", SKIPPED.formatted("no cluster"));
        Result unlisted = test(Map.of("CI", "true"), "--all");

        assertThat(listed.code()).as(listed.output()).isZero();
        assertThat(unlisted.code()).isOne();
        assertThat(unlisted.output())
                .contains("Provide what these tests need:\na.TwoIT: no cluster\n");
    }

    /** Writes a report with a future timestamp, as if the next run had written it. */
    private Path report(String testClass, String tests) throws IOException {
        Path report =
                write(
                        "app/target/failsafe-reports/TEST-" + testClass + ".xml",
                        "<testsuite version=\"3.0\" name=\"%s\" time=\"72.5\" tests=\"4\">\n%s</testsuite>\n"
                                .formatted(testClass, tests));
        return Files.setLastModifiedTime(report, FileTime.from(Instant.now().plusSeconds(3_600)));
    }

    private void maven(int exitCode) throws IOException {
        Path maven = Files.createDirectories(tools).resolve("mvn");
        Files.writeString(maven, "#!/bin/sh\necho \"mvn $*\"\nexit " + exitCode + "\n");
        Files.setPosixFilePermissions(maven, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private Path write(String name, String text) throws IOException {
        Path file = checkout.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private void commit() throws Exception {
        git("add --all");
        git("-c user.name=test -c user.email=test@example.com commit --message=change");
    }

    private void git(String arguments) throws Exception {
        Result result = run(new ProcessBuilder("sh", "-c", "git " + arguments), Map.of());
        assertThat(result.code()).as(result.output()).isZero();
    }

    private Result test(String... arguments) throws Exception {
        return test(Map.of(), arguments);
    }

    private Result test(Map<String, String> environment, String... arguments) throws Exception {
        ProcessBuilder script = new ProcessBuilder("sh", checkout.resolve(".ci/test").toString());
        script.command().addAll(List.of(arguments));
        return run(script, environment);
    }

    private Result run(ProcessBuilder builder, Map<String, String> environment) throws Exception {
        builder.environment().clear();
        builder.environment().put("PATH", tools + ":" + System.getenv("PATH"));
        builder.environment().putAll(environment);
        Process process = builder.directory(checkout.toFile()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), output);
    }
}

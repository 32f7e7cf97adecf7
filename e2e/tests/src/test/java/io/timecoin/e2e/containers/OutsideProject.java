package io.timecoin.e2e.containers;

import io.timecoin.cli.context.StateFiles;
import io.timecoin.e2e.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An application's Maven project, which gets the Testcontainers module from a release's {@code dist/maven}.
 *
 * @param folder outside the checkout
 */
record OutsideProject(Path folder) {
    private static final Path CHECKOUT = Path.of("../..").toAbsolutePath().normalize();
    private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");

    private static String pom(Path repository, String dependency) {
        return """
        <project>
          <modelVersion>4.0.0</modelVersion>
          <groupId>example</groupId><artifactId>shop</artifactId><version>1</version>
          <properties><maven.compiler.release>17</maven.compiler.release></properties>
          <repositories><repository><id>time-coin</id><url>%s</url></repository></repositories>
          <dependencies>
            %s
            <dependency>
              <groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>6.1.3</version><scope>test</scope>
            </dependency>
          </dependencies>
          <build><plugins>
            <plugin><artifactId>maven-resources-plugin</artifactId><version>3.3.1</version></plugin>
            <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.15.0</version></plugin>
            <plugin><artifactId>maven-surefire-plugin</artifactId><version>3.5.6</version></plugin>
          </plugins></build>
        </project>
        """
                .formatted(repository.toUri(), dependency);
    }

    /** The JDK that {@code JAVA_HOME_17} names, or one in the usual place on Linux. */
    static Optional<Path> java17() {
        Path jvms = Path.of("/usr/lib/jvm");
        return Stream.concat(
                        Stream.ofNullable(System.getenv("JAVA_HOME_17")).map(Path::of),
                        StateFiles.names(jvms).stream().map(jvms::resolve))
                .filter(home -> Files.isExecutable(home.resolve("bin/javac")))
                .filter(home -> StateFiles.readText(home.resolve("release")).orElse("").contains("JAVA_VERSION=\"17"))
                .findFirst();
    }

    /** Runs {@code mvn test} on a project with this dependency and this test class, and returns Maven's output. */
    String test(Path java, String dependency, String source) throws IOException {
        Path dist = release();
        Path project = folder.resolve("shop");
        Files.writeString(
                Files.createDirectories(project.resolve("src/test/java")).resolve("PaymentTest.java"), source);
        Files.writeString(project.resolve("pom.xml"), pom(dist, dependency));
        Path repository = localRepository();
        try {
            return maven(project, java, "--show-version", "-Dmaven.repo.local=" + repository, "test");
        } finally {
            // JUnit would warn of each of its links.
            StateFiles.deleteTree(repository);
        }
    }

    /** Deploys the module with the profile of {@code timenet release}, in a copy: the checkout is being built. */
    private Path release() throws IOException {
        Path copy = Files.createDirectories(folder.resolve("checkout"));
        List<String> command =
                new ArrayList<>(
                        List.of("cp", "--recursive", "--parents", ".mvn", "pom.xml", "operator/testcontainers/src"));
        MODULE.matcher(Files.readString(CHECKOUT.resolve("pom.xml")))
                .results()
                .forEach(module -> command.add(module.group(1) + "/pom.xml"));
        command.add(copy.toString());
        Command.run(new ProcessBuilder(command).directory(CHECKOUT.toFile()));
        maven(
                copy,
                Path.of(System.getProperty("java.home")),
                "-Dmaven.repo.local=" + sharedRepository(),
                "-Prelease",
                "-pl",
                "operator/testcontainers",
                "-am",
                "-Dmaven.test.skip=true",
                "-Dspotless.check.skip=true",
                "deploy");
        return Files.move(
                copy.resolve("target/maven"), Files.createDirectories(folder.resolve("dist")).resolve("maven"));
    }

    /** The machine's local repository without this project's artifacts: Maven would prefer those of an earlier run. */
    private Path localRepository() throws IOException {
        Path local = folder.resolve("repository");
        linkAllBut("io", sharedRepository(), local);
        linkAllBut("timecoin", sharedRepository().resolve("io"), local.resolve("io"));
        return local;
    }

    private static void linkAllBut(String excluded, Path from, Path to) throws IOException {
        Files.createDirectories(to);
        for (String name : StateFiles.names(from)) {
            if (!name.equals(excluded)) {
                Files.createSymbolicLink(to.resolve(name), from.resolve(name));
            }
        }
    }

    /** Failsafe sets the property. */
    private static Path sharedRepository() {
        return Path.of(System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository"));
    }

    private static String maven(Path project, Path java, String... arguments) {
        ProcessBuilder maven =
                new ProcessBuilder("mvn", "--batch-mode", "--no-transfer-progress").directory(project.toFile());
        maven.command().addAll(List.of(arguments));
        maven.environment().put("JAVA_HOME", java.toString());
        maven.environment().merge("MAVEN_OPTS", "-XX:TieredStopAtLevel=1", (given, own) -> given + " " + own);
        // Set by the Maven that runs this test; it would make this checkout the project's root.
        maven.environment().remove("MAVEN_PROJECTBASEDIR");
        return Command.run(maven);
    }
}

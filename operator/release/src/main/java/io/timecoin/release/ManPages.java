package io.timecoin.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.asciidoctor.Asciidoctor;
import org.asciidoctor.Attributes;
import org.asciidoctor.Options;
import org.asciidoctor.SafeMode;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.codegen.docgen.manpage.ManPageGenerator;

/** Generates a man page per command, such as {@code timenet-up(1)}, with picocli and Asciidoctor. */
final class ManPages {
    private ManPages() {}

    /**
     * Writes the pages of programs and their subcommands.
     *
     * @param work a scratch folder
     * @param date that the pages show, so that a release is reproducible
     * @return the folder with the pages
     */
    static Path write(List<CommandLine> programs, Path work, String version, LocalDate date) throws IOException {
        Path sources = work.resolve("adoc");
        Path pages = work.resolve("man1");
        CommandSpec[] specs = programs.stream().map(CommandLine::getCommandSpec).toArray(CommandSpec[]::new);
        ManPageGenerator.generateManPage(sources.toFile(), null, new boolean[0], false, specs);
        Attributes attributes =
                Attributes.builder()
                        .attribute("docdate", date.toString())
                        .attribute("mansource", "TIME Coin " + version)
                        .attribute("manmanual", "TIME Coin Manual")
                        .build();
        Options options =
                Options.builder()
                        .backend("manpage")
                        .safe(SafeMode.UNSAFE)
                        .toDir(pages.toFile())
                        .mkDirs(true)
                        .attributes(attributes)
                        .build();
        try (Asciidoctor asciidoctor = Asciidoctor.Factory.create();
                Stream<Path> files = Files.list(sources)) {
            asciidoctor.convertFiles(files.map(Path::toFile).toList(), options);
        }
        return pages;
    }
}

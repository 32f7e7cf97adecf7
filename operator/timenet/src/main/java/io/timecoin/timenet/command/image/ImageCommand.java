package io.timecoin.timenet.command.image;

import picocli.CommandLine.Command;

/** The parent of the {@code timenet image} subcommands. */
@Command(name = "image", synopsisSubcommandLabel = "COMMAND", description = "Builds and lists images.")
public final class ImageCommand {}

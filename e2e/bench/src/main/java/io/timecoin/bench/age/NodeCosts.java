package io.timecoin.bench.age;

import io.timecoin.bench.harness.ForgeChain;
import io.timecoin.bench.harness.UnsupervisedNodes;
import io.timecoin.bench.metrics.Cost;
import io.timecoin.cli.context.PortBlock;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Measures a node's start, its sync and its data commands, each in a process of its own. */
record NodeCosts(AgedChain chain, PortBlock ports) {
    /** The first start also replays what the forging left in the write-ahead log, so the median counts. */
    private static final int STARTS = 3;

    private static final Duration START_POLL_INTERVAL = Duration.ofMillis(20);

    /** Longer, because a syncing node answers each poll on its event loop. */
    private static final Duration SYNC_POLL_INTERVAL = Duration.ofMillis(200);

    static void measure(AgedChain chain) throws IOException, InterruptedException {
        new NodeCosts(chain, PortBlock.anyFree(2)).measure();
    }

    private void measure() throws IOException, InterruptedException {
        if (isSelected(AgeStep.START)) {
            measureStart();
        }
        if (isSelected(AgeStep.SYNC)) {
            measureSync();
        }
        Path backup = place("backup");
        if (isSelected(AgeStep.BACKUP) || isSelected(AgeStep.RESTORE)) {
            run(AgeMeasure.BACKUP, ForgeChain.MEMBER, backup, "backup", backup.toString());
        }
        Path observer = place(ForgeChain.OBSERVER);
        if (isSelected(AgeStep.RESTORE)) {
            run(AgeMeasure.RESTORE, ForgeChain.OBSERVER, observer, "restore", backup.toString());
            chain.sandbox().delete(observer);
        }
        if (isSelected(AgeStep.SNAPSHOT)) {
            Path file = place("snapshot");
            run(AgeMeasure.SNAPSHOT_EXPORT, ForgeChain.MEMBER, file, "snapshot", "export", file.toString());
            run(AgeMeasure.SNAPSHOT_IMPORT, ForgeChain.OBSERVER, observer, "snapshot", "import", file.toString());
        }
        if (isSelected(AgeStep.REBUILD)) {
            run(AgeMeasure.REBUILD, ForgeChain.MEMBER, place(ForgeChain.MEMBER), "rebuild");
        }
    }

    private void measureStart() throws IOException {
        chain.announce(AgeMeasure.START.title);
        List<Cost> starts = new ArrayList<>();
        for (int i = 0; i < STARTS; i++) {
            try (UnsupervisedNodes nodes = nodes()) {
                long start = System.nanoTime();
                starts.add(Cost.soFar(startMember(nodes).toHandle(), start));
            }
        }
        add(AgeMeasure.START, Cost.median(starts), place(ForgeChain.MEMBER));
    }

    private Process startMember(UnsupervisedNodes nodes) throws IOException {
        Process member = nodes.start(chain.variant(), ForgeChain.MEMBER, 0, List.of());
        chain.await(member, ports, 0, START_POLL_INTERVAL, _ -> true);
        return member;
    }

    private void measureSync() throws IOException {
        chain.announce(AgeMeasure.SYNC.title);
        Cost cost;
        try (UnsupervisedNodes nodes = nodes()) {
            startMember(nodes);
            long start = System.nanoTime();
            Process observer = nodes.start(chain.variant(), ForgeChain.OBSERVER, 1, List.of(0));
            chain.await(observer, ports, 1, SYNC_POLL_INTERVAL, status -> status.chain().height() >= chain.blocks());
            cost = Cost.soFar(observer.toHandle(), start);
        }
        add(AgeMeasure.SYNC, cost, place(ForgeChain.OBSERVER));
        chain.sandbox().delete(place(ForgeChain.OBSERVER));
    }

    /** Runs a data command of a node, which writes the result to this place. */
    private void run(AgeMeasure measure, String node, Path result, String... arguments)
            throws IOException, InterruptedException {
        chain.announce(measure.title);
        try (UnsupervisedNodes nodes = nodes()) {
            nodes.configure(node, 0, List.of());
            add(measure, Cost.ofCommand(measure.title, nodes.command(chain.variant(), node, arguments)), result);
        }
    }

    private void add(AgeMeasure measure, Cost cost, Path result) {
        chain.costs().put(measure, cost.withDisk(size(result.toFile())));
    }

    private static long size(File file) {
        return Optional.ofNullable(file.listFiles())
                .map(files -> Stream.of(files).mapToLong(NodeCosts::size).sum())
                .orElseGet(file::length);
    }

    private boolean isSelected(AgeStep step) {
        return chain.steps().contains(step);
    }

    private Path place(String name) {
        return chain.folder().resolve(name);
    }

    private UnsupervisedNodes nodes() {
        return new UnsupervisedNodes(chain.sandbox().context(), chain.folder(), ports);
    }
}

package io.timecoin.timenet.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.cli.Poller;
import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.Directories;
import io.timecoin.timenet.load.Funds;
import io.timecoin.timenet.state.Networks;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalFundsTest {
    @Test
    void aCommandWaitsWhileAnotherSpendsTheCoins(@TempDir Path folder) throws InterruptedException, ExecutionException {
        CliContext context =
                new CliContext(
                        new Directories(folder.resolve("state"), folder.resolve("data")),
                        Path.of("java"),
                        Optional.empty(),
                        Clock.systemUTC(),
                        new Terminal(System.out, System.err, false));
        Funds funds = new LocalFunds(context, Networks.of(context).network("testnet"));
        FutureTask<Funds.Hold> second = new FutureTask<>(funds::lock);

        try (Funds.Hold _ = funds.lock()) {
            Thread command = Thread.ofPlatform().start(second);
            Poller.until(Funds.LOCK_TIMEOUT, () -> second.isDone() || command.getState() == Thread.State.TIMED_WAITING);

            assertThat(second).isNotDone();
        }

        second.get().close();
    }
}

package io.timecoin.node.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.Layout;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.LoggerFactory;
import org.slf4j.event.KeyValuePair;

/** Configures Logback to write to standard output, without a configuration file. Logback loads it as a service. */
public final class LogConfigurator extends ContextAwareBase implements Configurator {
    private static final String APPENDER = "console";

    /** A reader that has stalled must not keep a node from exiting. */
    private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(5);

    @Override
    public ExecutionStatus configure(LoggerContext logs) {
        write(logs, encoder(logs, new TextLayout()));
        logs.getLogger("io.netty").setLevel(Level.WARN);
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    /** Switches the format of all subsequent lines. */
    public static void use(LogFormat format) {
        LoggerContext logs = (LoggerContext) LoggerFactory.getILoggerFactory();
        write(
                logs,
                switch (format) {
                    case TEXT -> encoder(logs, new TextLayout());
                    case ECS -> encoder(logs, new EcsLayout());
                    case JSON -> json(logs);
                });
    }

    /** From now on a thread that logs never waits for the reader of the output; see {@link QueuedOutput}. */
    public static void stopBlocking() {
        LoggerContext logs = (LoggerContext) LoggerFactory.getILoggerFactory();
        Optional<Encoder<ILoggingEvent>> encoder = appender().map(OutputStreamAppender::getEncoder);
        if (encoder.isPresent()) {
            OutputStreamAppender<ILoggingEvent> queued = new OutputStreamAppender<>();
            queued.setContext(logs);
            queued.setEncoder(encoder.get());
            queued.setOutputStream(
                    QueuedOutput.start(System.out, count -> encoder.get().encode(gapNotice(logs, count))));
            attach(logs, queued);
        }
    }

    /** Waits until the queued lines are written. Call it before the process exits. */
    public static void flush() {
        Optional<QueuedOutput> queue = queue();
        try {
            if (queue.isPresent()) {
                queue.get().awaitWritten(FLUSH_TIMEOUT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Counts the lines that were dropped because the output was not read. */
    public static long droppedLines() {
        return queue().map(QueuedOutput::dropped).orElse(0L);
    }

    private static Optional<QueuedOutput> queue() {
        return appender()
                .map(OutputStreamAppender::getOutputStream)
                .filter(QueuedOutput.class::isInstance)
                .map(QueuedOutput.class::cast);
    }

    private static Optional<OutputStreamAppender<ILoggingEvent>> appender() {
        Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        return root.getAppender(APPENDER) instanceof OutputStreamAppender<ILoggingEvent> appender
                ? Optional.of(appender)
                : Optional.empty();
    }

    private static ILoggingEvent gapNotice(LoggerContext logs, long dropped) {
        LoggingEvent notice =
                new LoggingEvent(
                        Logger.FQCN,
                        logs.getLogger("node"),
                        Level.WARN,
                        "log lines were dropped, because the output was not read",
                        null,
                        null);
        notice.addKeyValuePair(new KeyValuePair("dropped", dropped));
        return notice;
    }

    private static void write(LoggerContext logs, Encoder<ILoggingEvent> encoder) {
        ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
        console.setContext(logs);
        console.setEncoder(encoder);
        attach(logs, console);
        logs.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME).setLevel(Level.INFO);
    }

    private static void attach(LoggerContext logs, OutputStreamAppender<ILoggingEvent> appender) {
        appender.setName(APPENDER);
        appender.start();
        Logger root = logs.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        root.detachAndStopAllAppenders();
        root.addAppender(appender);
    }

    private static Encoder<ILoggingEvent> encoder(LoggerContext logs, Layout<ILoggingEvent> layout) {
        layout.setContext(logs);
        layout.start();
        LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setContext(logs);
        encoder.setCharset(StandardCharsets.UTF_8);
        encoder.setLayout(layout);
        encoder.start();
        return encoder;
    }

    static JsonEncoder json(LoggerContext logs) {
        JsonEncoder encoder = new JsonEncoder();
        encoder.setContext(logs);
        encoder.setWithSequenceNumber(false);
        encoder.setWithNanoseconds(false);
        encoder.setWithThreadName(false);
        encoder.setWithContext(false);
        encoder.setWithMDC(false);
        encoder.setWithArguments(false);
        encoder.setWithMessage(false);
        encoder.setWithFormattedMessage(true);
        encoder.start();
        return encoder;
    }
}

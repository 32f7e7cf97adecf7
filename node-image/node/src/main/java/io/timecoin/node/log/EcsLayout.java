package io.timecoin.node.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.Map;
import org.slf4j.event.KeyValuePair;

/**
 * Formats each event as one line of JSON in the Elastic Common Schema. Its fields become top-level keys, and numbers
 * and booleans keep their type, so that a collector can filter by them.
 */
final class EcsLayout extends LayoutBase<ILoggingEvent> {
    private static final String ECS_VERSION = "8.11.0";

    /** ECS defines these names as objects, and Elasticsearch rejects a line that gives them a plain value. */
    private static final Map<String, String> RENAMED =
            Map.of("network", "network.name", "host", "source.address", "error", "error.message");

    @Override
    public String doLayout(ILoggingEvent event) {
        ObjectNode line =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("@timestamp", TextLayout.timestamp(event))
                        .put("log.level", event.getLevel().levelStr)
                        .put("message", event.getFormattedMessage())
                        .put("ecs.version", ECS_VERSION)
                        .put("service.name", "time-node")
                        .put("log.logger", event.getLoggerName());
        for (KeyValuePair field : TextLayout.fields(event)) {
            String key = RENAMED.getOrDefault(field.key, field.key);
            switch (field.value) {
                case Boolean flag -> line.put(key, flag);
                case Double number -> line.put(key, number);
                case BigDecimal number -> line.put(key, number);
                case Long number -> line.put(key, number);
                case Integer number -> line.put(key, number);
                case null, default -> line.put(key, String.valueOf(field.value));
            }
        }
        IThrowableProxy cause = event.getThrowableProxy();
        if (cause != null) {
            line.put("error.type", cause.getClassName())
                    .put("error.message", cause.getMessage())
                    .put("error.stack_trace", ThrowableProxyUtil.asString(cause));
        }
        return line + "\n";
    }
}

package io.timecoin.node.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.codec.MessageCodec;
import io.timecoin.node.wire.codec.Parsed;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@link MessageFuzzTest} changes its examples, and is unlikely to reach the fields of a message that has none. */
class MessageCorpusTest {
    @Test
    void theFuzzerHasAnExampleOfEveryMessage() throws Exception {
        URL corpus = getClass().getResource("MessageFuzzTestInputs/anyLineIsAMessageOrIsRefusedWithAReason");
        MessageCodec codec = new MessageCodec();
        Set<Class<?>> found = new HashSet<>();
        try (Stream<Path> files = Files.list(Path.of(Objects.requireNonNull(corpus).toURI()))) {
            for (Path file : files.toList()) {
                if (codec.parse(Files.readAllBytes(file)) instanceof Parsed.Ok(Message message)) {
                    found.add(message.getClass());
                }
            }
        }

        assertThat(kindsOf(Message.class).filter(kind -> !found.contains(kind)).map(Class::getSimpleName)).isEmpty();
    }

    private static Stream<Class<?>> kindsOf(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(MessageCorpusTest::kindsOf)
                : Stream.of(type);
    }
}

package io.timecoin.node.fuzz;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.parsers.Parser;
import io.timecoin.parsers.ParsersContract;
import java.lang.reflect.Constructor;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Searches inputs for the parsers of the {@link ParsersContract} that the property {@code parsers} names. */
@Tag("fuzz")
@Tag("slow")
class ParsersFuzzTest {
    private static final int SHORT_PART = 3;
    private static final List<Parser> PARSERS =
            parsersOf(System.getProperty("parsers", NodeParsersTest.class.getName()));

    private static List<Parser> parsersOf(String contract) {
        try {
            Constructor<? extends ParsersContract> constructor =
                    Class.forName(contract).asSubclass(ParsersContract.class).getDeclaredConstructor();
            constructor.setAccessible(true);
            return constructor.newInstance().parsers();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(contract + " is not on the class path", e);
        }
    }

    /** The input replaces a part of the parser's example. Most parts are short, or the rest would rarely be reached. */
    @FuzzTest(maxDuration = "30m")
    void anyInputIsParsedOrRefusedWithinItsHeap(FuzzedDataProvider data) {
        Parser parser = data.pickValue(PARSERS);
        Bytes example = parser.example();
        int from = data.consumeInt(0, example.length());
        int to =
                data.consumeInt(
                        from, data.consumeBoolean() ? example.length() : Math.min(from + SHORT_PART, example.length()));
        parser.check(Parser.splice(example, from, to, data.consumeRemainingAsBytes()));
    }
}

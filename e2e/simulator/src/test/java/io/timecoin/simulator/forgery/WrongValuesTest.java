package io.timecoin.simulator.forgery;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.masternode.Branch;
import io.timecoin.node.simulated.StubSignatures;
import io.timecoin.node.wire.ExtensionMessage.ChainStatus;
import io.timecoin.node.wire.Message;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A faulty voter of a generated run can lie in every field of every message. */
class WrongValuesTest {
    private static final int ATTEMPTS = 300;

    private final StubSignatures keys = new StubSignatures();
    private final WrongValues wrong =
            new WrongValues(
                    new Random(1),
                    List.of(1L, 7L),
                    List.of(Hash.ZERO, Sha256.hash(Bytes.EMPTY)),
                    List.of(keys.signer("one").publicKey(), keys.signer("other").publicKey()),
                    List.of("one", "other"));

    @Test
    void everyFieldOfEveryMessageHasAForgery() {
        Set<Class<?>> records = new LinkedHashSet<>();
        collect(Message.class, records);

        assertThat(records).contains(ChainStatus.class, Branch.class, TxInput.class);
        assertThat(records.stream().flatMap(type -> unforged(type).stream())).isEmpty();
    }

    @Test
    void theFieldsOfATransactionAreThoseOfItsConstructor() {
        assertThat(
                        Arrays.stream(Transaction.class.getConstructors())
                                .map(constructor -> List.of(constructor.getGenericParameterTypes())))
                .containsExactly(
                        Arrays.stream(WrongValues.TransactionFields.class.getRecordComponents())
                                .map(RecordComponent::getGenericType)
                                .toList());
    }

    /** Each attempt builds on the last, so that lists and optional fields get content. */
    private List<String> unforged(Class<?> type) {
        List<RecordComponent> left = new ArrayList<>(List.of(type.getRecordComponents()));
        Object value = wrong.any(type);
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Object before = value;
            Object after = wrong.other(type, before);
            left.removeIf(field -> !WrongValues.read(field, before).equals(WrongValues.read(field, after)));
            value = after;
        }
        return left.stream().map(field -> type.getSimpleName() + "." + field.getName()).toList();
    }

    private static void collect(Type type, Set<Class<?>> records) {
        if (type instanceof ParameterizedType generic) {
            Arrays.stream(generic.getActualTypeArguments()).forEach(element -> collect(element, records));
        } else if (type == Transaction.class) {
            collect(WrongValues.TransactionFields.class, records);
        } else if (type instanceof Class<?> kinds && kinds.isSealed()) {
            Arrays.stream(kinds.getPermittedSubclasses()).forEach(kind -> collect(kind, records));
        } else if (type instanceof Class<?> fields && fields.isRecord() && records.add(fields)) {
            Arrays.stream(fields.getRecordComponents()).forEach(field -> collect(field.getGenericType(), records));
        }
    }
}

package io.timecoin.simulator.forgery;

import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Gives one field of a message, at any depth, another value. It follows the declared types, so it covers a new field
 * without a change. A type that it does not know is an {@link IllegalStateException}.
 *
 * @param numbers plausible heights, voter sets and times
 * @param hashes plausible blocks and payments; at least one
 * @param keys those of the nodes; at least one
 * @param texts plausible addresses and keys; at least one
 */
record WrongValues(Random random, List<Long> numbers, List<Hash> hashes, List<PublicKey> keys, List<String> texts) {
    /** The fields of a {@link Transaction}, which is no record. */
    record TransactionFields(int version, List<TxInput> inputs, List<TxOutput> outputs, int lockTime, long timestamp) {
        static TransactionFields of(Transaction whole) {
            return new TransactionFields(
                    whole.version(), whole.inputs(), whole.outputs(), whole.lockTime(), whole.timestamp());
        }

        Transaction whole() {
            return new Transaction(version, inputs, outputs, lockTime, timestamp);
        }
    }

    /** Returns a value of this type that differs in one place, unless chance or the type's constructor has kept it. */
    Object other(Type type, Object value) {
        return switch (value) {
            case Long number -> otherNumber(number);
            case Integer number -> (int) Math.min(otherNumber(number), Integer.MAX_VALUE);
            case Boolean flag -> !flag;
            case Bytes bytes -> bytes.length() == 0 ? any(type) : flipped(bytes);
            case Signature signature -> new Signature(flipped(signature.bytes()));
            case String _, Hash _, PublicKey _, Enum<?> _, OptionalInt _ -> any(type);
            case Optional<?> field when field.isEmpty() -> Optional.of(any(element(type)));
            case Optional<?> field ->
                    field.filter(_ -> random.nextInt(3) > 0).map(present -> other(element(type), present));
            case List<?> items -> otherItems(element(type), items);
            case Transaction whole -> ((TransactionFields) otherField(TransactionFields.of(whole))).whole();
            case Record variant when variant.getClass().getRecordComponents().length == 0 -> any(type);
            case Record fields -> otherField(fields);
            default -> throw new IllegalStateException("no forgery for " + type);
        };
    }

    /** Makes up a value. Its lists and optional fields are empty. */
    Object any(Type type) {
        Class<?> raw = (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
        Map<Class<?>, Supplier<Object>> leaves =
                Map.ofEntries(
                        Map.entry(long.class, () -> pick(numbers)),
                        Map.entry(Long.class, () -> pick(numbers)),
                        Map.entry(int.class, () -> random.nextInt(3)),
                        Map.entry(boolean.class, random::nextBoolean),
                        Map.entry(String.class, () -> pick(texts)),
                        Map.entry(Bytes.class, () -> pick(hashes).bytes()),
                        Map.entry(Hash.class, () -> pick(hashes)),
                        Map.entry(PublicKey.class, () -> pick(keys)),
                        Map.entry(
                                Signature.class, () -> new Signature(pick(hashes).bytes().concat(pick(keys).bytes()))),
                        Map.entry(OptionalInt.class, () -> IntStream.range(random.nextInt(3), 2).findFirst()),
                        Map.entry(Optional.class, Optional::empty),
                        Map.entry(List.class, List::of),
                        Map.entry(Transaction.class, () -> ((TransactionFields) any(TransactionFields.class)).whole()));
        return Optional.ofNullable(leaves.get(raw)).map(Supplier::get).orElseGet(() -> anyComposite(raw));
    }

    private Object anyComposite(Class<?> type) {
        if (type.isEnum()) {
            return pick(List.of(type.getEnumConstants()));
        }
        if (type.isSealed()) {
            return any(pick(List.of(type.getPermittedSubclasses())));
        }
        return Optional.of(type)
                .filter(Class::isRecord)
                .flatMap(_ ->
                        construct(
                                type,
                                Arrays.stream(type.getRecordComponents())
                                        .map(field -> any(field.getGenericType()))
                                        .toArray()))
                .orElseThrow(() -> new IllegalStateException("no forgery for " + type));
    }

    private long otherNumber(long number) {
        return switch (random.nextInt(6)) {
            case 0 -> Math.max(number, number + 1);
            case 1 -> Math.max(0, number - 1);
            case 2 -> random.nextBoolean() ? 0 : Long.MAX_VALUE;
            default -> pick(numbers);
        };
    }

    private Bytes flipped(Bytes bytes) {
        byte[] changed = bytes.toArray();
        changed[random.nextInt(changed.length)] ^= 1;
        return Bytes.of(changed);
    }

    private List<?> otherItems(Type element, List<?> items) {
        if (items.isEmpty()) {
            return List.of(any(element));
        }
        List<Object> changed = new ArrayList<>(items);
        int index = random.nextInt(items.size());
        switch (random.nextInt(4)) {
            case 0 -> changed.remove(index);
            case 1 -> changed.add(items.get(index));
            default -> changed.set(index, other(element, items.get(index)));
        }
        return Collections.unmodifiableList(changed);
    }

    private Object otherField(Record value) {
        RecordComponent[] fields = value.getClass().getRecordComponents();
        Object[] values = Arrays.stream(fields).map(field -> read(field, value)).toArray();
        int index = random.nextInt(fields.length);
        values[index] = other(fields[index].getGenericType(), values[index]);
        return construct(value.getClass(), values).orElse(value);
    }

    static Object read(RecordComponent field, Object of) {
        try {
            return field.getAccessor().invoke(of);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns empty if the record refuses the values, as it would on the receiving node. */
    private static Optional<Object> construct(Class<?> type, Object[] values) {
        Class<?>[] types =
                Arrays.stream(type.getRecordComponents()).map(RecordComponent::getType).toArray(Class<?>[]::new);
        try {
            return Optional.of(type.getDeclaredConstructor(types).newInstance(values));
        } catch (ReflectiveOperationException e) {
            if (e.getCause() instanceof IllegalArgumentException) {
                return Optional.empty();
            }
            throw new IllegalStateException(e);
        }
    }

    private static Type element(Type container) {
        return ((ParameterizedType) container).getActualTypeArguments()[0];
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}

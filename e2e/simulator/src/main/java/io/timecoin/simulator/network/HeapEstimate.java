package io.timecoin.simulator.network;

import io.timecoin.node.simulated.MemoryFinalityStore;
import io.timecoin.node.simulated.StubSignatures;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Estimates the heap that a node's core holds by walking its objects. It stops at the simulated disk and network. */
final class HeapEstimate {
    private static final int OBJECT_BYTES = 16;
    private static final int FIELD_BYTES = 6;
    private static final int ELEMENT_BYTES = 8;
    private static final int ENTRY_BYTES = 40;

    private static final ClassValue<List<Field>> FIELDS =
            new ClassValue<>() {
                @Override
                protected List<Field> computeValue(Class<?> type) {
                    List<Field> fields =
                            Stream.of(type.getDeclaredFields())
                                    .filter(field -> !Modifier.isStatic(field.getModifiers()))
                                    .toList();
                    fields.forEach(field -> field.setAccessible(true));
                    return fields;
                }
            };

    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<Object> open = new ArrayDeque<>();

    private HeapEstimate() {}

    static long bytesOf(Object root) {
        HeapEstimate walk = new HeapEstimate();
        walk.reach(root);
        long bytes = 0;
        while (!walk.open.isEmpty()) {
            bytes += OBJECT_BYTES + walk.visit(walk.open.removeLast());
        }
        return bytes;
    }

    /** Queues the object's references, and returns its own size without the header. */
    private long visit(Object object) {
        return switch (object) {
            case byte[] bytes -> bytes.length;
            case String text -> text.length();
            case Optional<?> optional -> {
                optional.ifPresent(this::reach);
                yield 0;
            }
            case Map<?, ?> map -> {
                map.keySet().forEach(this::reach);
                map.values().forEach(this::reach);
                yield (long) ENTRY_BYTES * map.size();
            }
            case Collection<?> elements -> {
                elements.forEach(this::reach);
                yield (long) (object instanceof Set ? ENTRY_BYTES : ELEMENT_BYTES) * elements.size();
            }
            case MemoryFinalityStore _, StubSignatures _ -> 0;
            default -> object.getClass().getName().startsWith("io.timecoin.node.") ? visitFields(object) : 0;
        };
    }

    private long visitFields(Object object) {
        List<Field> fields = FIELDS.get(object.getClass());
        try {
            for (Field field : fields) {
                if (!field.getType().isPrimitive()) {
                    reach(field.get(object));
                }
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("the fields were made accessible", e);
        }
        return (long) FIELD_BYTES * fields.size();
    }

    private void reach(@Nullable Object object) {
        if (object != null && seen.add(object)) {
            open.add(object);
        }
    }
}

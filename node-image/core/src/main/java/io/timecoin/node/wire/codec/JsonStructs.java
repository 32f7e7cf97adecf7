package io.timecoin.node.wire.codec;

import java.util.List;
import java.util.function.BiFunction;

/**
 * Defines a record's encoding from its constructor and its fields in wire order. There is one overload for each number
 * of fields in use, so that the compiler checks the fields' types against the constructor.
 */
final class JsonStructs {
    private JsonStructs() {}

    static <R, A, B> JsonType<R> struct(BiFunction<A, B, R> create, JsonField<R, A> a, JsonField<R, B> b) {
        return new JsonStruct<>(List.of(a, b), v -> create.apply(a.cast(v[0]), b.cast(v[1])));
    }

    static <R, A, B, C> JsonType<R> struct(
            Function3<A, B, C, R> create, JsonField<R, A> a, JsonField<R, B> b, JsonField<R, C> c) {
        return new JsonStruct<>(List.of(a, b, c), v -> create.apply(a.cast(v[0]), b.cast(v[1]), c.cast(v[2])));
    }

    static <R, A, B, C, D> JsonType<R> struct(
            Function4<A, B, C, D, R> create,
            JsonField<R, A> a,
            JsonField<R, B> b,
            JsonField<R, C> c,
            JsonField<R, D> d) {
        return new JsonStruct<>(
                List.of(a, b, c, d), v -> create.apply(a.cast(v[0]), b.cast(v[1]), c.cast(v[2]), d.cast(v[3])));
    }

    static <R, A, B, C, D, E> JsonType<R> struct(
            Function5<A, B, C, D, E, R> create,
            JsonField<R, A> a,
            JsonField<R, B> b,
            JsonField<R, C> c,
            JsonField<R, D> d,
            JsonField<R, E> e) {
        return new JsonStruct<>(
                List.of(a, b, c, d, e),
                v -> create.apply(a.cast(v[0]), b.cast(v[1]), c.cast(v[2]), d.cast(v[3]), e.cast(v[4])));
    }

    static <R, A, B, C, D, E, F> JsonType<R> struct(
            Function6<A, B, C, D, E, F, R> create,
            JsonField<R, A> a,
            JsonField<R, B> b,
            JsonField<R, C> c,
            JsonField<R, D> d,
            JsonField<R, E> e,
            JsonField<R, F> f) {
        return new JsonStruct<>(
                List.of(a, b, c, d, e, f),
                v -> create.apply(a.cast(v[0]), b.cast(v[1]), c.cast(v[2]), d.cast(v[3]), e.cast(v[4]), f.cast(v[5])));
    }

    static <R, A, B, C, D, E, F, G, H> JsonType<R> struct(
            Function8<A, B, C, D, E, F, G, H, R> create,
            JsonField<R, A> a,
            JsonField<R, B> b,
            JsonField<R, C> c,
            JsonField<R, D> d,
            JsonField<R, E> e,
            JsonField<R, F> f,
            JsonField<R, G> g,
            JsonField<R, H> h) {
        return new JsonStruct<>(
                List.of(a, b, c, d, e, f, g, h),
                v ->
                        create.apply(
                                a.cast(v[0]),
                                b.cast(v[1]),
                                c.cast(v[2]),
                                d.cast(v[3]),
                                e.cast(v[4]),
                                f.cast(v[5]),
                                g.cast(v[6]),
                                h.cast(v[7])));
    }

    static <R, A, B, C, D, E, F, G, H, I> JsonType<R> struct(
            Function9<A, B, C, D, E, F, G, H, I, R> create,
            JsonField<R, A> a,
            JsonField<R, B> b,
            JsonField<R, C> c,
            JsonField<R, D> d,
            JsonField<R, E> e,
            JsonField<R, F> f,
            JsonField<R, G> g,
            JsonField<R, H> h,
            JsonField<R, I> i) {
        return new JsonStruct<>(
                List.of(a, b, c, d, e, f, g, h, i),
                v ->
                        create.apply(
                                a.cast(v[0]),
                                b.cast(v[1]),
                                c.cast(v[2]),
                                d.cast(v[3]),
                                e.cast(v[4]),
                                f.cast(v[5]),
                                g.cast(v[6]),
                                h.cast(v[7]),
                                i.cast(v[8])));
    }

    static <R, A, B, C, D, E, F, G, H, I, J> JsonType<R> struct(
            Function10<A, B, C, D, E, F, G, H, I, J, R> create,
            JsonField<R, A> a,
            JsonField<R, B> b,
            JsonField<R, C> c,
            JsonField<R, D> d,
            JsonField<R, E> e,
            JsonField<R, F> f,
            JsonField<R, G> g,
            JsonField<R, H> h,
            JsonField<R, I> i,
            JsonField<R, J> j) {
        return new JsonStruct<>(
                List.of(a, b, c, d, e, f, g, h, i, j),
                v ->
                        create.apply(
                                a.cast(v[0]),
                                b.cast(v[1]),
                                c.cast(v[2]),
                                d.cast(v[3]),
                                e.cast(v[4]),
                                f.cast(v[5]),
                                g.cast(v[6]),
                                h.cast(v[7]),
                                i.cast(v[8]),
                                j.cast(v[9])));
    }

    interface Function3<A, B, C, R> {
        R apply(A a, B b, C c);
    }

    interface Function4<A, B, C, D, R> {
        R apply(A a, B b, C c, D d);
    }

    interface Function5<A, B, C, D, E, R> {
        R apply(A a, B b, C c, D d, E e);
    }

    interface Function6<A, B, C, D, E, F, R> {
        R apply(A a, B b, C c, D d, E e, F f);
    }

    interface Function8<A, B, C, D, E, F, G, H, R> {
        R apply(A a, B b, C c, D d, E e, F f, G g, H h);
    }

    interface Function9<A, B, C, D, E, F, G, H, I, R> {
        R apply(A a, B b, C c, D d, E e, F f, G g, H h, I i);
    }

    interface Function10<A, B, C, D, E, F, G, H, I, J, R> {
        R apply(A a, B b, C c, D d, E e, F f, G g, H h, I i, J j);
    }
}

package io.timecoin.crds.check;

/** Builds field paths in Kubernetes notation, such as {@code spec.masternodes[1].name}. */
final class FieldPath {

    static final String ROOT = "";

    private FieldPath() {}

    static String field(String parent, String name) {
        return parent.isEmpty() ? name : parent + "." + name;
    }

    static String item(String parent, int index) {
        return parent + "[" + index + "]";
    }

    /** Resolves a rule's relative {@code fieldPath}, which starts with a dot. */
    static String within(String parent, String fieldPath) {
        return fieldPath.isEmpty() ? parent : field(parent, fieldPath.substring(1));
    }
}

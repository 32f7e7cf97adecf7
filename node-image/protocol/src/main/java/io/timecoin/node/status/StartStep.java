package io.timecoin.node.status;

/**
 * How far a node is in a long step of its start. It answers with this instead of its status meanwhile.
 *
 * @param name such as {@code the rebuild from the blocks}
 * @param percent from 0 to 100; any other value is moved into that range
 */
public record StartStep(String name, int percent) {
    public StartStep {
        percent = Math.clamp(percent, 0, 100);
    }
}

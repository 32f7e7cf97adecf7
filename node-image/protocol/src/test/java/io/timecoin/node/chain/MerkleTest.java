package io.timecoin.node.chain;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MerkleTest {
    @Test
    void afterEachLeafTheRootIsThatOfHashingLevelByLevel() {
        Merkle tree = new Merkle();
        List<Hash> leaves = new ArrayList<>();
        assertThat(tree.root()).isEqualTo(Hash.ZERO);

        for (int i = 0; i < 260; i++) {
            leaves.add(Sha256.hash(LittleEndian.u32(i)));
            tree.add(leaves.getLast());

            assertThat(tree.root()).as("root of %d leaves", leaves.size()).isEqualTo(byLevels(leaves));
        }
    }

    private static Hash byLevels(List<Hash> level) {
        if (level.size() == 1) {
            return level.getFirst();
        }
        List<Hash> parents = new ArrayList<>();
        for (int i = 0; i < level.size(); i += 2) {
            Hash right = level.get(Math.min(i + 1, level.size() - 1));
            parents.add(Sha256.hash(level.get(i).bytes(), right.bytes()));
        }
        return byLevels(parents);
    }
}

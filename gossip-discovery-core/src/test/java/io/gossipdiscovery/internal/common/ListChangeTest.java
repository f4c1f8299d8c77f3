package io.gossipdiscovery.internal.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ListChangeTest {

    @Test
    void scatteredChangesLeaveOutTheElementsBetweenThem() {
        for (int seed = 1; seed <= 200; seed++) {
            Random random = new Random(seed);
            List<Object> before =
                    Stream.generate(Object::new).limit(random.nextInt(500)).toList();
            List<Object> after = new ArrayList<>(before);
            for (int left = random.nextInt(12); left > 0; left--) {
                int index = random.nextInt(after.size() + 1);
                if (index < after.size() && random.nextBoolean()) {
                    after.remove(index);
                }
                if (random.nextBoolean()) {
                    after.add(index, new Object());
                }
            }

            ListChange<Object> change = ListChange.between(before, after);

            assertThat(change.before()).as("seed %d", seed).isEqualTo(without(before, after));
            assertThat(change.after()).as("seed %d", seed).isEqualTo(without(after, before));
        }
    }

    @Test
    void noChangeIsMissedInAShuffledList() {
        List<Object> all = Stream.generate(Object::new).limit(100).collect(Collectors.toCollection(ArrayList::new));
        List<Object> before = List.copyOf(all.subList(0, 70));
        Collections.shuffle(all, new Random(1));
        List<Object> after = all.subList(0, 70);

        ListChange<Object> change = ListChange.between(before, after);

        assertThat(without(change.before(), change.after())).isEqualTo(without(before, after));
        assertThat(without(change.after(), change.before())).isEqualTo(without(after, before));
    }

    private static List<Object> without(List<Object> all, List<Object> others) {
        return all.stream().filter(it -> !others.contains(it)).toList();
    }
}

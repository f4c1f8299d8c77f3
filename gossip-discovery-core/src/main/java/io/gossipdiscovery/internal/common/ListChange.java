package io.gossipdiscovery.internal.common;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The elements in which two versions of a list differ. An unchanged element may be in both parts. */
public record ListChange<T>(List<T> before, List<T> after) {
    /** A run of up to this many added or removed elements does not make the elements behind it count as changed. */
    private static final int LOOKAHEAD = 16;

    /** Compares the elements by identity. */
    public static <T> ListChange<T> between(List<T> before, List<T> after) {

        int beforeEnd = before.size();
        int afterEnd = after.size();

        while (Math.min(beforeEnd, afterEnd) > 0 && before.get(beforeEnd - 1) == after.get(afterEnd - 1)) {
            beforeEnd--;
            afterEnd--;
        }
        ListChange<T> change = new ListChange<>(new ArrayList<>(), new ArrayList<>());
        for (int old = 0, next = 0; old < beforeEnd || next < afterEnd; ) {
            if (old < beforeEnd && next < afterEnd && before.get(old) == after.get(next)) {
                old++;
                next++;
            } else if (next == afterEnd || (old < beforeEnd && !isAhead(before.get(old), after, next, afterEnd))) {
                change.before.add(before.get(old++));
                if (next < afterEnd && !isAhead(after.get(next), before, old, beforeEnd)) {
                    change.after.add(after.get(next++));
                }
            } else {
                change.after.add(after.get(next++));
            }
        }
        return change;
    }

    private static <T> boolean isAhead(T element, List<T> list, int start, int end) {
        return IntStream.range(start, Math.min(end, start + LOOKAHEAD)).anyMatch(it -> list.get(it) == element);
    }
}

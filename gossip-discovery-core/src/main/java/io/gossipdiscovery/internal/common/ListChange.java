package io.gossipdiscovery.internal.common;

import java.util.List;

/**
 * The part in which two versions of a list differ, without their common beginning and end. An
 * unchanged element that lies between two changes is in both parts.
 */
public record ListChange<T>(List<T> before, List<T> after) {
    /** Compares the elements by identity, and returns views of the two lists. */
    public static <T> ListChange<T> between(List<T> before, List<T> after) {
        int start = 0;
        int beforeEnd = before.size();
        int afterEnd = after.size();
        while (start < Math.min(beforeEnd, afterEnd) && before.get(start) == after.get(start)) {
            start++;
        }
        while (start < Math.min(beforeEnd, afterEnd) && before.get(beforeEnd - 1) == after.get(afterEnd - 1)) {
            beforeEnd--;
            afterEnd--;
        }
        return new ListChange<>(before.subList(start, beforeEnd), after.subList(start, afterEnd));
    }
}

package io.gossipdiscovery.spring.internal.discovery;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * A modifiable copy of an immutable list, which copies the elements only at its first change. The
 * load balancer gets one for each call, so creating and comparing it must take constant time. Not
 * thread-safe.
 */
public final class LazyCopyList<E> extends AbstractList<E> implements RandomAccess {

    private List<E> elements;
    private boolean isShared = true;

    public LazyCopyList(List<E> original) {
        elements = original;
    }

    @Override
    public E get(int index) {
        return elements.get(index);
    }

    @Override
    public int size() {
        return elements.size();
    }

    @Override
    public E set(int index, E element) {
        return own().set(index, element);
    }

    @Override
    public void add(int index, E element) {
        modCount++;
        own().add(index, element);
    }

    @Override
    public E remove(int index) {
        modCount++;
        return own().remove(index);
    }

    private List<E> own() {
        if (isShared) {
            elements = new ArrayList<>(elements);
            isShared = false;
        }
        return elements;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LazyCopyList<?> that && elements == that.elements || super.equals(other);
    }

    @Override
    public int hashCode() {
        return elements.hashCode();
    }
}

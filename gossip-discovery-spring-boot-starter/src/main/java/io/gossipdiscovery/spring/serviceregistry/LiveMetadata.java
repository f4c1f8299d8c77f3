package io.gossipdiscovery.spring.serviceregistry;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A map view of a registration's metadata. Changing the map changes the registration. Iterators
 * work on a snapshot.
 */
final class LiveMetadata extends AbstractMap<String, String> {
    private final GossipRegistration registration;

    LiveMetadata(GossipRegistration registration) {
        this.registration = registration;
    }

    @Override
    public @Nullable String put(String key, @Nullable String value) {
        return registration.setMetadata(key, value);
    }

    @Override
    public Set<Entry<String, String>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return registration.instance().metadata().size();
            }

            @Override
            public Iterator<Entry<String, String>> iterator() {
                return new Entries(registration.instance().metadata());
            }
        };
    }

    private final class Entries implements Iterator<Entry<String, String>> {
        private final Iterator<Entry<String, String>> snapshot;
        private @Nullable String lastKey;

        Entries(Map<String, String> metadata) {
            snapshot = metadata.entrySet().iterator();
        }

        @Override
        public boolean hasNext() {
            return snapshot.hasNext();
        }

        @Override
        public Entry<String, String> next() {
            Entry<String, String> next = snapshot.next();
            lastKey = next.getKey();
            return new SimpleEntry<>(next) {
                private static final long serialVersionUID = 1L;

                @Override
                public String setValue(String value) {
                    put(getKey(), value);
                    return super.setValue(value);
                }
            };
        }

        @Override
        public void remove() {
            if (lastKey == null) {
                throw new IllegalStateException();
            }
            put(lastKey, null);
            lastKey = null;
        }
    }
}

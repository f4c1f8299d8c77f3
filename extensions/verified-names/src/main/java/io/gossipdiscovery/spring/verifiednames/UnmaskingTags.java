package io.gossipdiscovery.spring.verifiednames;

import io.micrometer.common.KeyValue;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationFilter;

/** Filters that replace a {@link MaskedHost} by the real host in what Micrometer records. */
final class UnmaskingTags {
    private UnmaskingTags() {}

    /**
     * Replaces each {@link MaskedHost} in a meter's tags with the real host. This is needed for the
     * load balancer's meters and the timers for active requests, because observation filters do not
     * apply to them.
     */
    static final class OfMeters implements MeterFilter {
        @Override
        public Meter.Id map(Meter.Id id) {
            Meter.Id unmasked = id;
            for (Tag tag : id.getTagsAsIterable()) {
                if (MaskedHost.isIn(tag.getValue())) {
                    unmasked =
                            unmasked.withTag(
                                    Tag.of(tag.getKey(), MaskedHost.unmaskAll(tag.getValue())));
                }
            }
            return unmasked;
        }
    }

    /**
     * Replaces each encoded host name ({@link MaskedHost}) with the real host in the tags of
     * Micrometer observations, so that tracing spans show the real host.
     */
    static final class OfObservations implements ObservationFilter {
        @Override
        public Observation.Context map(Observation.Context context) {
            for (KeyValue tag : context.getLowCardinalityKeyValues()) {
                if (MaskedHost.isIn(tag.getValue())) {
                    context.addLowCardinalityKeyValue(unmask(tag));
                }
            }
            for (KeyValue tag : context.getHighCardinalityKeyValues()) {
                if (MaskedHost.isIn(tag.getValue())) {
                    context.addHighCardinalityKeyValue(unmask(tag));
                }
            }
            return context;
        }

        private static KeyValue unmask(KeyValue tag) {
            return KeyValue.of(tag.getKey(), MaskedHost.unmaskAll(tag.getValue()));
        }
    }
}

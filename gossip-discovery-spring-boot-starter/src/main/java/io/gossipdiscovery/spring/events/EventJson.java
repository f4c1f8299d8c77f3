package io.gossipdiscovery.spring.events;

import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The JSON format of events, questions and answers. It depends on no setting of the application,
 * because sender and receiver must agree. Annotations on the types do apply.
 */
public final class EventJson {
    private EventJson() {}

    /**
     * Returns a builder with the modules on the class path, such as Kotlin's. A time keeps its
     * zone. A field that an older sender lacks is null or 0.
     */
    public static JsonMapper.Builder builder() {
        return JsonMapper.builder()
                .findAndAddModules()
                .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                .disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                .enable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID);
    }
}

package io.gossipdiscovery.spring.internal.events;

import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The JSON format of events, queries and responses. It depends on no setting of the application,
 * because sender and receiver must agree. Annotations on the types do apply.
 *
 * <p>The starter for Spring Boot 3 has its own version of this class for Jackson 2.
 */
public final class EventJson {
    private EventJson() {}

    /**
     * Returns a mapper builder with the Jackson modules on the class path, such as Kotlin's.
     * Date-time values keep their time zone, and missing fields are read as null or 0.
     */
    public static JsonMapper.Builder builder() {
        return JsonMapper.builder()
                .findAndAddModules()
                .enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS) // as in Jackson 2
                .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                .disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                .enable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID);
    }
}

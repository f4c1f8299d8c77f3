package io.gossipdiscovery.spring.events;

import tools.jackson.databind.json.JsonMapper;

/**
 * The JSON format of events, questions and answers. It depends on no setting of the application,
 * because sender and receiver must agree. Annotations on the types do apply.
 */
public final class EventJson {
    private EventJson() {}

    /**
     * Returns a builder with Jackson's defaults and the modules on the class path, such as
     * Kotlin's.
     */
    public static JsonMapper.Builder builder() {
        return JsonMapper.builder().findAndAddModules();
    }
}

package io.gossipdiscovery.bridge.internal.eureka;

import io.gossipdiscovery.bridge.internal.http.HttpStatusException;
import io.gossipdiscovery.bridge.internal.runtime.RateLimit;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.common.LruMap;
import io.gossipdiscovery.internal.common.TextSanitizer;

import org.slf4j.Logger;

import java.util.Map;

/**
 * Logs the first refused registration of each application, because many Eureka clients do not log
 * the error response. Not thread-safe.
 */
final class RefusalLog {

    private static final Logger log = BackgroundLog.getLogger(RefusalLog.class);

    /**
     * Maximum number of refused registrations that are remembered, so that each is logged only
     * once. At the limit, the oldest one is forgotten, and may be logged again if it recurs.
     */
    private static final int MAX_REMEMBERED = 4096;

    private final Map<String, Boolean> logged = new LruMap<>(MAX_REMEMBERED);

    /**
     * Limits the log lines for each client to a burst of 100 and then one per minute, in case it
     * keeps inventing application names.
     */
    private final RateLimit lines = new RateLimit(1.0 / 60, 100);

    void refused(String tenant, String service, HttpStatusException refusal, long nowNanos) {
        if (!lines.isExceeded(tenant, nowNanos)
                && logged.put(tenant + " " + service, true) == null) {
            lines.spend(tenant, 1, nowNanos);
            log.warn(
                    "The bridge has refused a registration of {} by {}. {} Further refusals of this application are only counted.",
                    service,
                    tenant,
                    TextSanitizer.escape(String.valueOf(refusal.getMessage())));
        }
    }
}

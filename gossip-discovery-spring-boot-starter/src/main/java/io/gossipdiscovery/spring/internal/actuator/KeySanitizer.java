package io.gossipdiscovery.spring.internal.actuator;

import static io.gossipdiscovery.spring.properties.GossipDiscoveryProperties.PREFIX;

import io.gossipdiscovery.internal.common.TextFile;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Hides every property value that contains one of the cluster's encryption keys from the actuator's
 * output. This applies regardless of the property's name, and even if the actuator is configured to
 * show all values. Thread-safe.
 */
public final class KeySanitizer implements SanitizingFunction, AopInfrastructureBean {
    /** Matches an encryption key: 32 bytes in Base64, without the optional padding. */
    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9+/]{43}");

    /**
     * Matches the name of the encryption key property, whose value is always hidden. Searching
     * values for the known keys is not enough: the actuator also shows keys that another property
     * source overrides, and this class does not know those.
     */
    private static final Pattern NAME =
            Pattern.compile("gossip[._]discovery[._]security[._]key", Pattern.CASE_INSENSITIVE);

    private final Environment environment;

    /**
     * The keys to hide. Earlier keys are retained, because the node keeps using them after the
     * environment changes.
     */
    private final Set<String> keys = ConcurrentHashMap.newKeySet();

    /**
     * Creates a function that hides the encryption keys configured with {@code security.key} or
     * {@code security.key-file}.
     */
    public KeySanitizer(Environment environment) {
        this.environment = environment;
        readKeys();
    }

    @Override
    public SanitizableData apply(SanitizableData data) {
        String value = String.valueOf(data.getValue());
        if (KEY.matcher(value).find()) {
            readKeys();
            if (keys.stream().anyMatch(value::contains)) {
                return data.withSanitizedValue();
            }
        }
        return NAME.matcher(data.getKey()).find() ? data.withSanitizedValue() : data;
    }

    private void readKeys() {
        Binder binder = Binder.get(environment);
        binder.bind(PREFIX + ".security.key", Bindable.listOf(String.class))
                .orElse(List.of())
                .forEach(this::addKeys);
        binder.bind(PREFIX + ".security.key-file", String.class).ifBound(this::readFile);
    }

    private void readFile(String location) {
        try {
            addKeys(new TextFile(location, "the key file").read());
        } catch (IllegalArgumentException e) {
            // Ignore an unreadable key file, because the node already reports it.
        }
    }

    private void addKeys(String text) {
        KEY.matcher(text).results().map(MatchResult::group).forEach(keys::add);
    }
}

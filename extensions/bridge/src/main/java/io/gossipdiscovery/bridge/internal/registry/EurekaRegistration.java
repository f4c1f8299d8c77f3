package io.gossipdiscovery.bridge.internal.registry;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.common.MetadataKeys;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An instance as Eureka's clients see it. Immutable.
 *
 * @param instance the instance, without the metadata entry in which the catalog stores the
 *     Eureka-specific fields ({@link #MARK})
 * @param fields the value of every Eureka-specific field, including defaults
 */
public record EurekaRegistration(Instance instance, Map<EurekaField, String> fields) {
    /**
     * The metadata key that identifies an instance registered through Eureka's API. Its value
     * contains the Eureka fields that differ from their defaults, such as {@code ip=10.0.0.7
     * t=1767225600000}.
     */
    public static final String MARK = MetadataKeys.EUREKA;

    private static final Pattern NEEDS_ESCAPE = Pattern.compile("[% \\p{Cc}]");
    private static final Pattern ESCAPE = Pattern.compile("%(\\p{XDigit}{2})");

    /** Returns whether a client has registered the instance through Eureka's API, in this site. */
    public static boolean isMarked(CatalogEntry entry) {
        return entry.site().isEmpty()
                && entry.external().filter(it -> it.state() != ExternalState.BESIDE).isPresent()
                && entry.instance().metadata().containsKey(MARK);
    }

    /**
     * Converts this registration to a catalog instance, with the Eureka fields encoded in its
     * metadata.
     *
     * @throws IllegalArgumentException if the metadata becomes too large
     */
    public Instance pack() {
        StringJoiner mark = new StringJoiner(" ");
        for (EurekaField field : EurekaField.values()) {
            if (!get(field).equals(field.usual(instance, fields))) {
                String value = field.shorten(get(field), instance);
                mark.add(field.key + "=" + escape(value));
            }
        }
        return instance.withMetadata(MARK, mark.toString());
    }

    /**
     * Reverses {@link #pack}. An instance that was not registered through Eureka gets default
     * values. Never throws.
     */
    public static EurekaRegistration unpack(Instance packed) {
        Map<String, String> metadata = new HashMap<>(packed.metadata());
        String mark = metadata.remove(MARK);
        Instance instance = mark == null ? packed : packed.withMetadata(metadata);
        Map<String, String> stored = storedFields(packed);
        Map<EurekaField, String> fields = new EnumMap<>(EurekaField.class);
        for (EurekaField field : EurekaField.values()) {
            String value = stored.get(field.key);
            fields.put(
                    field,
                    value == null
                            ? field.usual(instance, fields)
                            : field.lengthen(value, instance));
        }
        return new EurekaRegistration(instance, fields);
    }

    private static Map<String, String> storedFields(Instance packed) {
        Map<String, String> stored = new HashMap<>();
        for (String pair : packed.metadata().getOrDefault(MARK, "").split(" ")) {
            String[] parts = pair.split("=", 2);
            if (parts.length == 2) {
                stored.put(parts[0], unescape(parts[1]));
            }
        }
        return stored;
    }

    private static String escape(String value) {
        return NEEDS_ESCAPE
                .matcher(value)
                .replaceAll(it -> "%" + HexFormat.of().toHexDigits((byte) it.group().charAt(0)));
    }

    private static String unescape(String stored) {
        return stored.indexOf('%') < 0
                ? stored
                : ESCAPE.matcher(stored)
                        .replaceAll(
                                it ->
                                        Matcher.quoteReplacement(
                                                Character.toString(
                                                        HexFormat.fromHexDigits(it.group(1)))));
    }

    /** Returns the {@link EurekaField#OWNER} of an instance, or "bridge" if none is recorded. */
    static String ownerOf(Instance packed) {
        return storedFields(packed).getOrDefault(EurekaField.OWNER.key, "bridge");
    }

    /**
     * Returns a copy in which each IP address or URL that the node would not accept is replaced by
     * its default. The defaults point to the instance's own host, which is already validated.
     */
    public EurekaRegistration withAllowedAddresses(Address node) {
        Map<EurekaField, String> allowed = new EnumMap<>(EurekaField.class);
        for (EurekaField field : EurekaField.values()) {
            String value = get(field);
            String usual = field.usual(instance, allowed);
            allowed.put(field, value.equals(usual) || field.allows(value, node) ? value : usual);
        }
        return new EurekaRegistration(instance, allowed);
    }

    public Instance.Key key() {
        return instance.key();
    }

    public String get(EurekaField field) {
        return fields.getOrDefault(field, "");
    }

    /** Returns the value of a field, or {@code fallback} if the value is empty. */
    public String getOr(EurekaField field, String fallback) {
        return get(field).isEmpty() ? fallback : get(field);
    }

    /** Returns a field as a number, or 0 if it is not numeric. */
    public long number(EurekaField field) {
        try {
            return Long.parseLong(get(field));
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    /**
     * Returns whether this registration comes from the same address as another one, and is more
     * recent.
     */
    boolean isNewerThan(EurekaRegistration other) {
        return other.number(EurekaField.DIRTY) != 0
                && number(EurekaField.DIRTY) > other.number(EurekaField.DIRTY)
                && instance.host().equals(other.instance.host())
                && instance.port() == other.instance.port();
    }

    /**
     * Returns whether a heartbeat must make the client register again, because its {@code
     * lastDirtyTimestamp} is newer than this registration or the status is UNKNOWN.
     */
    boolean isOutdated(long dirty) {
        long known = number(EurekaField.DIRTY);
        return instance.status() == InstanceStatus.UNKNOWN || known != 0 && dirty > known;
    }

    /**
     * Returns the instance's VIP addresses, which are the aliases by which Eureka clients look it
     * up.
     */
    public List<String> vips() {
        return Stream.concat(vips(EurekaField.VIP).stream(), vips(EurekaField.SECURE_VIP).stream())
                .toList();
    }

    /** Returns the names in {@link EurekaField#VIP} or {@link EurekaField#SECURE_VIP}. */
    public List<String> vips(EurekaField field) {
        return Stream.of(get(field).split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /** Returns the status that an operator has set, or UNKNOWN. */
    public InstanceStatus override() {
        return status(get(EurekaField.OVERRIDE));
    }

    /** Parses a Eureka status name. Any other text yields UNKNOWN. */
    public static InstanceStatus status(String name) {
        return switch (name) {
            case "UP", "DOWN", "STARTING", "OUT_OF_SERVICE" -> InstanceStatus.valueOf(name);
            default -> InstanceStatus.UNKNOWN;
        };
    }

    public EurekaRegistration with(EurekaField field, String value) {
        Map<EurekaField, String> changed = new EnumMap<>(fields);
        changed.put(field, value);
        return new EurekaRegistration(instance, changed);
    }

    public EurekaRegistration withStatus(InstanceStatus status, InstanceStatus override) {
        return new EurekaRegistration(instance.withStatus(status), fields)
                .with(EurekaField.OVERRIDE, override.name());
    }

    /**
     * Returns a copy that keeps the status override which an operator set on an earlier
     * registration. As in Eureka, the override does not replace the status STARTING or DOWN.
     */
    EurekaRegistration after(EurekaRegistration earlier) {
        InstanceStatus override =
                earlier.override() == InstanceStatus.UNKNOWN ? override() : earlier.override();
        boolean isOverridden = isRunning() && override != InstanceStatus.UNKNOWN;
        return withStatus(isOverridden ? override : instance.status(), override);
    }

    /**
     * Returns the registration to store when a client registers again, keeping any status override.
     * A client cannot change its status from {@code UP} to {@code OUT_OF_SERVICE} or back by
     * registering again. As in Eureka, that change is left to an operator.
     */
    EurekaRegistration registeredAfter(EurekaRegistration earlier) {
        boolean keepsStatus = isRunning() && earlier.isRunning();
        return (keepsStatus ? withStatus(earlier.instance.status(), override()) : this)
                .after(earlier);
    }

    private boolean isRunning() {
        return instance.status() == InstanceStatus.UP
                || instance.status() == InstanceStatus.OUT_OF_SERVICE;
    }
}

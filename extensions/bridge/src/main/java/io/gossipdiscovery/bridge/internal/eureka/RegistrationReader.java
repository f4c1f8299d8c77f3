package io.gossipdiscovery.bridge.internal.eureka;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;

import io.gossipdiscovery.bridge.internal.registry.Field;
import io.gossipdiscovery.bridge.internal.registry.Registration;
import io.gossipdiscovery.model.Instance;

import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads Eureka's JSON of an instance. Each method throws an {@link IllegalArgumentException} with
 * the reason if it is wrong.
 */
public final class RegistrationReader {
    /** The fields that are only a text, and Eureka's names for them. */
    static final Map<Field, String> TEXTS =
            new EnumMap<>(
                    Map.of(
                            Field.VIP, "vipAddress",
                            Field.SECURE_VIP, "secureVipAddress",
                            Field.HOME_URL, "homePageUrl",
                            Field.HEALTH_URL, "healthCheckUrl",
                            Field.STATUS_URL, "statusPageUrl",
                            Field.SECURE_HEALTH_URL, "secureHealthCheckUrl",
                            Field.GROUP, "appGroupName",
                            Field.ASG, "asgName"));

    private RegistrationReader() {}

    /** Reads the body of a registration. */
    public static Registration read(byte[] body) {
        JsonElement root;
        try {
            root = JsonParser.parseString(new String(body, StandardCharsets.UTF_8));
        } catch (JsonParseException e) {
            throw new IllegalArgumentException("the body is no valid JSON");
        }
        if (!root.isJsonObject() || !root.getAsJsonObject().has("instance")) {
            throw new IllegalArgumentException("the body has no object 'instance'");
        }
        return read(object(root.getAsJsonObject(), "instance"));
    }

    static Registration read(JsonObject json) {
        Map<Field, String> fields = new EnumMap<>(Field.class);
        TEXTS.forEach((field, name) -> fields.put(field, text(json, name, "")));
        fields.put(Field.GROUP, text(json, "appGroupName", "").toUpperCase(Locale.ROOT));
        fields.put(Field.IP, required(json, "ipAddr"));
        fields.put(Field.DIRTY, String.valueOf(number(json, "lastDirtyTimestamp", 0)));
        String override = text(json, "overriddenStatus", text(json, "overriddenstatus", ""));
        fields.put(Field.OVERRIDE, Registration.status(override).name());
        JsonObject lease = object(json, "leaseInfo");
        fields.put(Field.LEASE_SECONDS, seconds(lease, "durationInSecs", 90));
        fields.put(Field.RENEWAL_SECONDS, seconds(lease, "renewalIntervalInSecs", 30));

        int port = port(json, "port", 7001); // Eureka's defaults
        int securePort = port(json, "securePort", 7002);
        boolean isSecure = isEnabled(json, "securePort", false);
        fields.put(Field.PORT, String.valueOf(port));
        fields.put(Field.SECURE_PORT, String.valueOf(securePort));
        fields.put(Field.PORT_ENABLED, String.valueOf(isEnabled(json, "port", true)));

        String host = required(json, "hostName");
        String id = text(json, "instanceId", readDataCenter(json, fields, host));
        String service = required(json, "app").toLowerCase(Locale.ROOT);
        String status = text(json, "status", "UP").toUpperCase(Locale.ROOT);
        Instance instance =
                Instance.of(service, id, host, isSecure ? securePort : port)
                        .withSecure(isSecure)
                        .withStatus(Registration.status(status));
        return withMetadata(new Registration(instance, fields), texts(json, "metadata"));
    }

    /** Returns a registration with more metadata. */
    static Registration withMetadata(Registration registration, Map<String, String> more) {
        if (more.containsKey(Registration.MARK)) {
            throw new IllegalArgumentException(
                    "the bridge needs the metadata " + Registration.MARK + " for itself");
        }
        Map<String, String> all = new TreeMap<>(registration.instance().metadata());
        all.putAll(more);
        all.remove("@class"); // Java's mark of an empty map
        return new Registration(registration.instance().withMetadata(all), registration.fields());
    }

    /** Returns the id of an instance that has no {@code instanceId}. */
    private static String readDataCenter(JsonObject json, Map<Field, String> fields, String host) {
        JsonObject center = object(json, "dataCenterInfo");
        boolean isAmazon = text(center, "name", "").equals("Amazon");
        JsonObject metadata = new JsonObject();
        if (isAmazon) {
            texts(center, "metadata").forEach(metadata::addProperty);
        }
        fields.put(Field.DATA_CENTER, isAmazon ? "Amazon" : "MyOwn");
        fields.put(Field.DATA_CENTER_METADATA, isAmazon ? metadata.toString() : "");
        return text(metadata, "instance-id", host);
    }

    private static int port(JsonObject json, String name, int absent) {
        long port =
                json.get(name) instanceof JsonObject both
                        ? number(both, "$", absent)
                        : number(json, name, absent);
        if (port < 0 || port > 65535) {
            throw new IllegalArgumentException(name + " must be 0 to 65535");
        }
        return (int) port;
    }

    private static boolean isEnabled(JsonObject json, String name, boolean absent) {
        return json.get(name) instanceof JsonObject both
                ? Boolean.parseBoolean(text(both, "@enabled", String.valueOf(absent)))
                : absent;
    }

    private static String seconds(JsonObject json, String name, int absent) {
        long seconds = number(json, name, absent);
        return String.valueOf(seconds <= 0 ? absent : Math.min(Integer.MAX_VALUE, seconds));
    }

    private static long number(JsonObject json, String name, long absent) {
        try {
            return Long.parseLong(text(json, name, String.valueOf(absent)));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("'" + name + "' must be a whole number");
        }
    }

    private static String required(JsonObject json, String name) {
        String text = text(json, name, "");
        if (text.isEmpty()) {
            throw new IllegalArgumentException("'" + name + "' is missing");
        }
        return text;
    }

    /** Takes a number or a boolean as a text, as Eureka does. */
    private static String text(JsonObject json, String name, String absent) {
        JsonElement value = json.get(name);
        if (value == null || value.isJsonNull()) {
            return absent;
        }
        if (!value.isJsonPrimitive()) {
            throw new IllegalArgumentException("a list or an object stands in place of a text");
        }
        return value.getAsString().isEmpty() ? absent : value.getAsString();
    }

    private static Map<String, String> texts(JsonObject json, String name) {
        JsonObject object = object(json, name);
        Map<String, String> texts = new TreeMap<>();
        for (String key : object.keySet()) {
            if (!object.get(key).isJsonNull()) {
                texts.put(key, text(object, key, ""));
            }
        }
        return texts;
    }

    private static JsonObject object(JsonObject json, String name) {
        JsonElement value = json.get(name);
        if (value == null || value.isJsonNull()) {
            return new JsonObject();
        }
        if (!value.isJsonObject()) {
            throw new IllegalArgumentException("'" + name + "' must be an object");
        }
        return value.getAsJsonObject();
    }
}

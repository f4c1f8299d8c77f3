package io.gossipdiscovery.bridge.internal.eureka;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;

import io.gossipdiscovery.bridge.internal.registry.EurekaField;
import io.gossipdiscovery.bridge.internal.registry.EurekaRegistration;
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
    static final Map<EurekaField, String> TEXTS =
            new EnumMap<>(
                    Map.of(
                            EurekaField.VIP, "vipAddress",
                            EurekaField.SECURE_VIP, "secureVipAddress",
                            EurekaField.HOME_URL, "homePageUrl",
                            EurekaField.HEALTH_URL, "healthCheckUrl",
                            EurekaField.STATUS_URL, "statusPageUrl",
                            EurekaField.SECURE_HEALTH_URL, "secureHealthCheckUrl",
                            EurekaField.GROUP, "appGroupName",
                            EurekaField.ASG, "asgName"));

    private RegistrationReader() {}

    /** Reads the body of a registration. */
    public static EurekaRegistration read(byte[] body) {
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

    static EurekaRegistration read(JsonObject json) {
        Map<EurekaField, String> fields = new EnumMap<>(EurekaField.class);
        TEXTS.forEach((field, name) -> fields.put(field, text(json, name, "")));
        fields.put(EurekaField.GROUP, text(json, "appGroupName", "").toUpperCase(Locale.ROOT));
        fields.put(EurekaField.IP, required(json, "ipAddr"));
        fields.put(EurekaField.DIRTY, String.valueOf(number(json, "lastDirtyTimestamp", 0)));
        String override = text(json, "overriddenStatus", text(json, "overriddenstatus", ""));
        fields.put(EurekaField.OVERRIDE, EurekaRegistration.status(override).name());
        JsonObject lease = object(json, "leaseInfo");
        fields.put(EurekaField.LEASE_SECONDS, seconds(lease, "durationInSecs", 90));
        fields.put(EurekaField.RENEWAL_SECONDS, seconds(lease, "renewalIntervalInSecs", 30));

        int port = port(json, "port", 7001); // Eureka's defaults
        int securePort = port(json, "securePort", 7002);
        boolean isSecure = isEnabled(json, "securePort", false);
        fields.put(EurekaField.PORT, String.valueOf(port));
        fields.put(EurekaField.SECURE_PORT, String.valueOf(securePort));
        fields.put(EurekaField.PORT_ENABLED, String.valueOf(isEnabled(json, "port", true)));

        String host = required(json, "hostName");
        String id = text(json, "instanceId", readDataCenter(json, fields, host));
        String service = required(json, "app").toLowerCase(Locale.ROOT);
        String status = text(json, "status", "UP").toUpperCase(Locale.ROOT);
        Instance instance =
                Instance.of(service, id, host, isSecure ? securePort : port)
                        .withSecure(isSecure)
                        .withStatus(EurekaRegistration.status(status));
        return withMetadata(new EurekaRegistration(instance, fields), texts(json, "metadata"));
    }

    /** Returns a registration with more metadata. */
    static EurekaRegistration withMetadata(
            EurekaRegistration registration, Map<String, String> more) {
        if (more.containsKey(EurekaRegistration.MARK)) {
            throw new IllegalArgumentException(
                    "the bridge needs the metadata " + EurekaRegistration.MARK + " for itself");
        }
        Map<String, String> all = new TreeMap<>(registration.instance().metadata());
        all.putAll(more);
        all.remove("@class"); // Java's mark of an empty map
        return new EurekaRegistration(
                registration.instance().withMetadata(all), registration.fields());
    }

    /** Returns the id of an instance that has no {@code instanceId}. */
    private static String readDataCenter(
            JsonObject json, Map<EurekaField, String> fields, String host) {
        JsonObject center = object(json, "dataCenterInfo");
        boolean isAmazon = text(center, "name", "").equals("Amazon");
        JsonObject metadata = new JsonObject();
        if (isAmazon) {
            texts(center, "metadata").forEach(metadata::addProperty);
        }
        fields.put(EurekaField.DATA_CENTER, isAmazon ? "Amazon" : "MyOwn");
        fields.put(EurekaField.DATA_CENTER_METADATA, isAmazon ? metadata.toString() : "");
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

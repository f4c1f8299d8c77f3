package io.gossipdiscovery.bridge.internal.eureka;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;

import io.gossipdiscovery.bridge.internal.consul.ConsulTags;
import io.gossipdiscovery.bridge.internal.registry.EurekaField;
import io.gossipdiscovery.bridge.internal.registry.EurekaRegistration;
import io.gossipdiscovery.model.Instance;

import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Parses the body of a Eureka registration. All methods throw an {@link IllegalArgumentException}
 * with the reason if the input is invalid.
 */
public final class RegistrationReader {
    /** The plain string fields, with their names in Eureka's JSON. */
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

    /**
     * The maximum number of metadata entries that are copied from a Eureka registration to the
     * instance in the gossip catalog. Further entries are visible only to Eureka clients.
     */
    private static final int MAX_SHARED_ENTRIES = 250;

    private RegistrationReader() {}

    /** Reads the body of a registration in JSON. */
    public static EurekaRegistration read(byte[] body) {
        try {
            return readRoot(JsonParser.parseString(new String(body, StandardCharsets.UTF_8)));
        } catch (JsonParseException e) {
            throw new IllegalArgumentException("the body is no valid JSON");
        }
    }

    /** Reads the body of a registration in XML. */
    public static EurekaRegistration readXml(byte[] body) {
        return readRoot(XmlToJson.convert(body));
    }

    private static EurekaRegistration readRoot(JsonElement root) {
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

        int used = isSecure ? securePort : port;
        String status = text(json, "status", "UP");
        Instance instance =
                readNames(json, fields)
                        .withPort(used < 0 || used > 65535 ? 0 : used)
                        .withSecure(isSecure)
                        .withStatus(EurekaRegistration.status(status));
        return withMetadata(
                new EurekaRegistration(instance, fields), texts(json, "metadata"), true);
    }

    /**
     * Creates an instance whose service name, id and host are valid in the catalog. If one of them
     * had to be changed, the original value is stored in {@code fields}.
     */
    private static Instance readNames(JsonObject json, Map<EurekaField, String> fields) {
        String app = required(json, "app");
        String host = required(json, "hostName");
        String id = text(json, "instanceId", readDataCenter(json, fields, host));
        Instance.Key key = NameSanitizer.key(app, id);
        Instance instance;
        try {
            instance = Instance.of(key.service(), key.id(), host, 0);
        } catch (IllegalArgumentException e) {
            // The host name is invalid, so fall back to the client's IP address. A plain number,
            // for example, is invalid because a resolver might read it as an IP address.
            instance = Instance.of(key.service(), key.id(), required(json, "ipAddr"), 0);
        }
        fields.put(EurekaField.ORIGINAL_APP, app.equalsIgnoreCase(key.service()) ? "" : app);
        fields.put(EurekaField.ORIGINAL_ID, id.equals(key.id()) ? "" : id);
        fields.put(EurekaField.ORIGINAL_HOST, host.equals(instance.host()) ? "" : host);
        return instance;
    }

    /**
     * Returns a copy of a registration with additional metadata. An entry that is invalid in an
     * {@link Instance}, such as one with a line break, is stored separately and shown only to
     * Eureka clients.
     *
     * @param maySetTags whether the client may set Consul tags through metadata entries such as
     *     {@code tag.1}. If false, those entries are treated like invalid ones
     */
    static EurekaRegistration withMetadata(
            EurekaRegistration registration, Map<String, String> more, boolean maySetTags) {
        Map<String, String> all = EurekaResponseWriter.metadataOf(registration);
        all.putAll(more);
        // Eureka's Java client sends this entry for an empty map.
        all.remove("@class");
        Map<String, String> shared = new TreeMap<>();
        JsonObject others = new JsonObject();
        all.forEach(
                (name, value) -> {
                    if (shared.size() < MAX_SHARED_ENTRIES
                            && (maySetTags || !ConsulTags.isTag(name))
                            && canHave(registration.instance(), name, value)) {
                        shared.put(name, value);
                    } else {
                        others.addProperty(name, value);
                    }
                });
        return new EurekaRegistration(
                        registration.instance().withMetadata(shared), registration.fields())
                .with(EurekaField.PRIVATE_METADATA, others.isEmpty() ? "" : others.toString());
    }

    private static boolean canHave(Instance instance, String name, String value) {
        try {
            instance.withMetadata(Map.of(name, value));
            return !name.equals(EurekaRegistration.MARK);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /**
     * Reads {@code dataCenterInfo} into {@code fields}, and returns the id to use if the
     * registration has no {@code instanceId}: the AWS instance id, or else the host.
     */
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
        if (port != (int) port) {
            throw new IllegalArgumentException(name + " is too large");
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

    /** Reads a string field. As in Eureka, a number or a boolean is converted to a string. */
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
        if (value == null
                || value.isJsonNull()
                || value.isJsonPrimitive() && value.getAsString().isBlank()) {
            return new JsonObject();
        }
        if (!value.isJsonObject()) {
            throw new IllegalArgumentException("'" + name + "' must be an object");
        }
        return value.getAsJsonObject();
    }
}

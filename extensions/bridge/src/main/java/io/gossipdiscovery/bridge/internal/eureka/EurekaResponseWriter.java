package io.gossipdiscovery.bridge.internal.eureka;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;

import io.gossipdiscovery.bridge.internal.http.Request;
import io.gossipdiscovery.bridge.internal.http.Response;
import io.gossipdiscovery.bridge.internal.registry.EurekaField;
import io.gossipdiscovery.bridge.internal.registry.EurekaRegistration;
import io.gossipdiscovery.model.Instance;

import java.io.BufferedWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.zip.GZIPOutputStream;

import javax.xml.stream.XMLStreamException;

/**
 * Writes the answers of Eureka's API in one format.
 *
 * @param isJson false for XML
 */
public record EurekaResponseWriter(boolean isJson, boolean isGzipped) {
    /** The values of Eureka's {@code actionType}. */
    enum Action {
        ADDED,
        MODIFIED,
        DELETED
    }

    @FunctionalInterface
    private interface Content {
        void write(DocumentWriter out) throws IOException, XMLStreamException;
    }

    /**
     * Returns a writer for the format that a request accepts. As in Eureka, that is XML unless the
     * Accept header names JSON.
     */
    static EurekaResponseWriter of(Request request) {
        String encodings = request.header("Accept-Encoding").replace(" ", "") + ",";
        return new EurekaResponseWriter(
                request.header("Accept").contains("json"),
                encodings.contains("gzip") && !encodings.contains("gzip;q=0,"));
    }

    /**
     * Writes a list of applications.
     *
     * @param applications one list of instances for each application
     */
    public Response applications(Collection<List<EurekaRegistration>> applications, String hash) {
        return applications(applications, hash, any -> Action.ADDED);
    }

    /** Writes a list of applications, with each instance marked as added, modified or deleted. */
    Response applications(
            Collection<List<EurekaRegistration>> applications,
            String hash,
            Function<EurekaRegistration, Action> actions) {
        return write(
                out -> {
                    out.begin("applications");
                    out.text("versions__delta", "1");
                    out.text("apps__hashcode", hash);
                    out.beginList("application");
                    for (List<EurekaRegistration> instances : applications) {
                        application(out, instances, actions);
                    }
                    out.endList();
                    out.end();
                });
    }

    Response application(List<EurekaRegistration> instances) {
        return write(out -> application(out, instances, any -> Action.ADDED));
    }

    public Response instance(EurekaRegistration instance) {
        return write(out -> instance(out, instance, Action.ADDED));
    }

    private Response write(Content content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Writer writer =
                new BufferedWriter(
                        new OutputStreamWriter(
                                isGzipped ? new GZIPOutputStream(bytes) : bytes,
                                StandardCharsets.UTF_8))) {
            DocumentWriter out =
                    isJson ? new DocumentWriter.Json(writer) : new DocumentWriter.Xml(writer);
            content.write(out);
            out.finish();
        } catch (IOException | XMLStreamException e) {
            throw new IllegalStateException("Cannot write to memory", e);
        }
        Response response =
                Response.ok(isJson ? "application/json" : "application/xml", bytes.toByteArray())
                        .withHeader("Vary", "Accept, Accept-Encoding");
        return isGzipped ? response.withHeader("Content-Encoding", "gzip") : response;
    }

    private void application(
            DocumentWriter out,
            List<EurekaRegistration> instances,
            Function<EurekaRegistration, Action> actions)
            throws IOException, XMLStreamException {
        out.begin("application");
        out.text("name", appOf(instances.get(0)));
        out.beginList("instance");
        for (EurekaRegistration instance : instances) {
            instance(out, instance, actions.apply(instance));
        }
        out.endList();
        out.end();
    }

    private void instance(DocumentWriter out, EurekaRegistration it, Action action)
            throws IOException, XMLStreamException {
        Instance instance = it.instance();
        out.begin("instance");
        out.text("instanceId", it.getOr(EurekaField.ORIGINAL_ID, instance.id()));
        out.text("hostName", it.getOr(EurekaField.ORIGINAL_HOST, instance.host()));
        out.text("app", appOf(it));
        out.text("ipAddr", it.get(EurekaField.IP));
        out.text("status", EurekaRegistration.status(instance.status().name()).name());
        out.text(isJson ? "overriddenStatus" : "overriddenstatus", it.override().name());
        out.port(
                "port",
                (int) it.number(EurekaField.PORT),
                it.get(EurekaField.PORT_ENABLED).equals("true"));
        out.port("securePort", (int) it.number(EurekaField.SECURE_PORT), instance.secure());
        out.number("countryId", 1);
        dataCenter(out, it);
        lease(out, it);
        Map<String, String> shown = metadataOf(it);
        // Hide the metadata entry that controls port probes. The bridge may have added it, in which
        // case it is not part of what the client registered.
        shown.remove(Instance.PROBE);
        metadata(out, shown);
        for (Map.Entry<EurekaField, String> field : RegistrationReader.TEXTS.entrySet()) {
            if (!it.get(field.getKey()).isEmpty()) {
                out.text(field.getValue(), it.get(field.getKey()));
            }
        }
        out.text("isCoordinatingDiscoveryServer", "false");
        out.text("lastUpdatedTimestamp", String.valueOf(it.number(EurekaField.DIRTY)));
        out.text("lastDirtyTimestamp", String.valueOf(it.number(EurekaField.DIRTY)));
        out.text("actionType", action.name());
        out.end();
    }

    /** Writes the lease information. The timestamps are 0, because bridges do not share them. */
    private static void lease(DocumentWriter out, EurekaRegistration it)
            throws IOException, XMLStreamException {
        out.begin("leaseInfo");
        out.number("renewalIntervalInSecs", (int) it.number(EurekaField.RENEWAL_SECONDS));
        out.number("durationInSecs", (int) it.number(EurekaField.LEASE_SECONDS));
        for (String event : List.of("registration", "lastRenewal", "eviction", "serviceUp")) {
            out.number(event + "Timestamp", 0);
        }
        out.end();
    }

    private void dataCenter(DocumentWriter out, EurekaRegistration it)
            throws IOException, XMLStreamException {
        boolean isAmazon = it.get(EurekaField.DATA_CENTER).equals("Amazon");
        out.begin("dataCenterInfo");
        out.attribute(
                "class",
                isAmazon
                        ? "com.netflix.appinfo.AmazonInfo"
                        : "com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo");
        out.text("name", isAmazon ? "Amazon" : "MyOwn");
        if (isAmazon) {
            metadata(out, texts(it.get(EurekaField.DATA_CENTER_METADATA)));
        }
        out.end();
    }

    private static String appOf(EurekaRegistration it) {
        return it.getOr(EurekaField.ORIGINAL_APP, it.instance().service()).toUpperCase(Locale.ROOT);
    }

    /** Returns a new map with all metadata that Eureka's clients see. */
    static Map<String, String> metadataOf(EurekaRegistration it) {
        Map<String, String> all = texts(it.get(EurekaField.PRIVATE_METADATA));
        all.putAll(it.instance().metadata());
        return all;
    }

    private static Map<String, String> texts(String json) {
        Map<String, String> texts = new TreeMap<>();
        try {
            if (!json.isEmpty() && JsonParser.parseString(json) instanceof JsonObject object) {
                object.keySet().stream()
                        .filter(key -> object.get(key).isJsonPrimitive())
                        .forEach(key -> texts.put(key, object.get(key).getAsString()));
            }
        } catch (JsonParseException e) {
            // Ignore malformed JSON. It comes from the instance's metadata, which any member of the
            // cluster may have published.
        }
        return texts;
    }

    private void metadata(DocumentWriter out, Map<String, String> metadata)
            throws IOException, XMLStreamException {
        out.begin("metadata");
        for (Map.Entry<String, String> entry : metadata.entrySet()) {
            out.text(
                    isJson ? entry.getKey() : DocumentWriter.Xml.name(entry.getKey()),
                    entry.getValue());
        }
        out.end();
    }
}

package io.gossipdiscovery.bridge.internal.consul;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/** Renders instances as the JSON that Consul's HTTP API returns. */
record ConsulJson(String datacenter) {
    /** Renders one instance for the array that Consul's {@code /v1/health/service/NAME} returns. */
    JsonObject health(ConsulEntry entry) {
        JsonArray checks = new JsonArray();
        checks.add(check(entry));
        JsonObject json = new JsonObject();
        json.add("Node", node(entry));
        json.add("Service", service(entry));
        json.add("Checks", checks);
        return json;
    }

    /**
     * Renders one instance for the array that Consul's {@code /v1/catalog/service/NAME} returns.
     * That endpoint uses a flat object, with the node's fields next to fields such as {@code
     * ServicePort}.
     */
    JsonObject catalog(ConsulEntry entry) {
        JsonObject json = node(entry);
        json.add("NodeMeta", json.remove("Meta"));
        JsonObject service = service(entry);
        json.add("ServiceName", service.remove("Service"));
        service.entrySet().forEach(it -> json.add("Service" + it.getKey(), it.getValue()));
        return json;
    }

    JsonObject node(ConsulEntry entry) {
        JsonObject json = new JsonObject();
        json.addProperty("ID", uuid(entry.node()));
        json.addProperty("Node", entry.node());
        json.addProperty("Address", entry.instance().host());
        json.addProperty("Datacenter", datacenter);
        JsonObject addresses = new JsonObject();
        List.of("lan", "wan")
                .forEach(it -> addresses.addProperty(it, entry.instance().host()));
        json.add("TaggedAddresses", addresses);
        json.add("Meta", new JsonObject());
        return json;
    }

    private static JsonObject service(ConsulEntry entry) {
        JsonObject weights = new JsonObject();
        weights.addProperty("Passing", 1);
        weights.addProperty("Warning", 1);
        JsonObject json = new JsonObject();
        json.addProperty("ID", entry.instance().id());
        json.addProperty("Service", entry.service());
        json.add("Tags", texts(entry.tags()));
        json.addProperty("Address", entry.instance().host());
        json.add("Meta", meta(entry.instance()));
        json.addProperty("Port", entry.instance().port());
        json.add("Weights", weights);
        json.addProperty("EnableTagOverride", false);
        return json;
    }

    private static JsonObject meta(Instance instance) {
        JsonObject json = new JsonObject();
        if (!instance.version().isEmpty()) {
            json.addProperty("version", instance.version());
        }
        instance.metadata().entrySet().stream()
                .filter(it -> !ConsulTags.isTag(it.getKey()))
                .forEach(it -> json.addProperty(it.getKey(), it.getValue()));
        json.addProperty("secure", Boolean.toString(instance.secure())); // for Spring Cloud Consul
        return json;
    }

    /**
     * Renders the Consul health check of an instance. The port and the tags are repeated in the
     * check, because Traefik reloads its services only when a check changes.
     */
    JsonObject check(ConsulEntry entry) {
        InstanceState reason = entry.leftOut();
        JsonObject json = new JsonObject();
        json.addProperty("Node", entry.node());
        json.addProperty("CheckID", "service:" + entry.instance().id());
        json.addProperty("Name", "Service '" + entry.service() + "' check");
        json.addProperty("Status", entry.status());
        json.addProperty("Notes", "Port " + entry.instance().port());
        json.addProperty("Output", reason == null ? "" : "Gets no calls: " + reason.text());
        json.addProperty("ServiceID", entry.instance().id());
        json.addProperty("ServiceName", entry.service());
        json.add("ServiceTags", texts(entry.tags()));
        return json;
    }

    /**
     * Builds the response of Consul's {@code /v1/catalog/services}, which maps each service name to
     * the tags of its instances.
     */
    JsonObject names(List<ConsulEntry> entries) {
        Map<String, Set<String>> tags = new TreeMap<>();
        for (ConsulEntry entry : entries) {
            tags.computeIfAbsent(entry.service(), any -> new TreeSet<>()).addAll(entry.tags());
        }
        JsonObject json = new JsonObject();
        tags.forEach((service, all) -> json.add(service, texts(all)));
        return json;
    }

    /**
     * Builds the response of {@code agent/services}, which has all instances keyed by id. A
     * duplicate id is prefixed with the node and service names.
     */
    JsonObject byId(List<ConsulEntry> entries) {
        JsonObject json = new JsonObject();
        for (ConsulEntry entry : entries) {
            String id = entry.instance().id();
            String key = json.has(id) ? entry.node() + "/" + entry.service() + "/" + id : id;
            json.add(key, service(entry));
        }
        return json;
    }

    /** Builds the response of Consul's {@code agent/self} endpoint. */
    JsonElement self(Address address) {
        // The clients of Orbitz and Kiwi require each of these fields. The versions are those of Consul 1.7.3.
        return JsonParser.parseString("""
                {"Config": {"Datacenter": %s, "NodeName": "%2$s", "NodeID": "%3$s", "Revision": "", "Server": false, "Version": "1.7.3"},
                 "Member": {"Name": "%2$s", "Addr": "%4$s", "Port": %5$s, "Tags": {}, "Status": 1,
                   "ProtocolMin": 1, "ProtocolMax": 5, "ProtocolCur": 2, "DelegateMin": 2, "DelegateMax": 5, "DelegateCur": 4},
                 "DebugConfig": {}, "Meta": {}}""".formatted(
                new JsonPrimitive(datacenter), address, uuid(address.toString()), address.host(), address.port()));
    }

    static JsonElement texts(Collection<String> texts) {
        JsonArray json = new JsonArray();
        texts.forEach(json::add);
        return json;
    }

    private static String uuid(String name) {
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
    }
}

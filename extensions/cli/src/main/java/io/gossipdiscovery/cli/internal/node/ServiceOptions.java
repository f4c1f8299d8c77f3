package io.gossipdiscovery.cli.internal.node;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The command line options for the services that an agent registers. Options that belong to one
 * service, such as {@code --tag}, apply to the preceding {@code --service}.
 */
final class ServiceOptions {
    private final List<Service> services = new ArrayList<>();
    private String misplaced = "";

    /** The values of one {@code --service} and of the options that follow it. */
    static final class Service {
        final String address;
        final List<String> tags = new ArrayList<>();
        final List<String> entries = new ArrayList<>();

        @Nullable
        String healthPath;

        boolean isProbed = true;

        Service(String address) {
            this.address = address;
        }

        /**
         * Returns the metadata of the service, which includes its tags.
         *
         * @throws IllegalArgumentException if an entry has no name or no equals sign
         */
        Map<String, String> metadata() {
            Map<String, String> metadata = new HashMap<>();
            for (String entry : entries) {
                int equals = entry.indexOf('=');
                if (equals < 1) {
                    throw new IllegalArgumentException(
                            "--metadata is '" + entry + "'. Write NAME=VALUE, such as team=shop.");
                }
                metadata.put(entry.substring(0, equals), entry.substring(equals + 1));
            }
            for (int i = 0; i < tags.size(); i++) {
                metadata.put("tag." + i, tags.get(i));
            }
            return metadata;
        }
    }

    // picocli calls each of the following methods whenever its option occurs. The list contains all
    // values of that option so far, so only the last element is new.

    @Option(
            names = "--service",
            paramLabel = "NAME=[HOST:]PORT",
            description = "List this service while its port accepts connections. Its options follow. Repeatable.")
    void service(List<String> all) {
        if (all.size() > services.size()) {
            services.add(new Service(all.get(all.size() - 1)));
        }
    }

    @Option(
            names = "--health",
            paramLabel = "PATH",
            description = "HTTP path that must answer 2xx for the service to get calls")
    void health(List<String> all) {
        add("--health", all, (service, path) -> service.healthPath = path);
    }

    @Option(
            names = "--no-probe",
            description =
                    "List the service without ever connecting to it. MariaDB blocks a host that keeps checking its port")
    void noProbe(List<Boolean> all) {
        add("--no-probe", all, (service, isSet) -> service.isProbed = !isSet);
    }

    @Option(names = "--tag", paramLabel = "TAG", description = "Tag of the service in Consul's API. Repeatable")
    void tag(List<String> all) {
        add("--tag", all, (service, tag) -> service.tags.add(tag));
    }

    @Option(
            names = "--metadata",
            paramLabel = "NAME=VALUE",
            description = "Entry of the service's metadata. Repeatable")
    void metadata(List<String> all) {
        add("--metadata", all, (service, entry) -> service.entries.add(entry));
    }

    private <T> void add(String option, List<T> all, BiConsumer<Service, T> setter) {
        if (!all.isEmpty() && services.isEmpty()) {
            misplaced = option;
        } else if (!all.isEmpty()) {
            setter.accept(services.get(services.size() - 1), all.get(all.size() - 1));
        }
    }

    /**
     * Returns the services in the order of their options.
     *
     * @throws IllegalArgumentException if an option of a service precedes all services
     */
    List<Service> services() {
        if (!misplaced.isEmpty()) {
            throw new IllegalArgumentException(
                    misplaced + " belongs to a service. Write --service NAME=PORT before it.");
        }
        return services;
    }
}

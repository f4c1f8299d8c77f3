package io.gossipdiscovery.spring.internal.properties;

import static io.gossipdiscovery.spring.properties.GossipDiscoveryProperties.PREFIX;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.BeanFactoryInitializer;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/**
 * Fails the startup if a security property would have no effect. Other unknown properties cause only a warning on
 * loopback, and while gossip is switched off.
 *
 * <p>Spring runs this check before it creates the application's beans, even with lazy
 * initialization. If a bean needs the node earlier, the check runs then.
 */
public final class UnknownPropertiesCheck
        implements BeanFactoryInitializer<ListableBeanFactory>, AopInfrastructureBean {

    private static final Logger log = LoggerFactory.getLogger(UnknownPropertiesCheck.class);

    private static final Pattern KEY_IN_METADATA =
            Pattern.compile("(?i)gossip\\.discovery\\..*metadata.*security\\W?key[\\W\\d]*");

    /** Matches an encryption key, which is 32 bytes in Base64. */
    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9+/]{43}");

    private final ConfigurableApplicationContext context;

    /** The properties that have caused a warning. A child context shares them with its parent. */
    private final Set<String> reported;

    private volatile boolean hasPassed;

    public UnknownPropertiesCheck(ConfigurableApplicationContext context) {
        this.context = context;
        ApplicationContext parent = context.getParent();
        UnknownPropertiesCheck ofParent = parent == null
                ? null
                : parent.getBeanProvider(UnknownPropertiesCheck.class).getIfUnique();
        this.reported = ofParent == null ? ConcurrentHashMap.newKeySet() : ofParent.reported;
    }

    @Override
    public void initialize(ListableBeanFactory beans) {
        run();
    }

    /** Runs the check, unless it has already passed. */
    public void run() {
        if (hasPassed) {
            return;
        }
        requireKeysWithoutGap();
        List<UnboundProperty> unbound = UnboundProperty.findIn(context.getEnvironment());
        for (UnboundProperty it : unbound) {
            if (!it.looksLikeSecurity() && reported.add(it.name())) {
                log.warn(
                        "On loopback, {} is ignored, because this version has no such property. It is set in \"{}\". Beyond loopback, it stops the start.",
                        it.name(),
                        it.source());
            }
        }
        refuse(
                unbound.stream().filter(UnboundProperty::looksLikeSecurity).toList(),
                "looks like a security property, but there is no property with this name. The application would run without the protection that it is meant to give");
        requireNoKeyInMetadata(context.getEnvironment());
        hasPassed = true;
    }

    /** Fails if any property is unknown. Beyond loopback, a misspelled name would leave a ready node without its cluster. */
    public void requireAllKnown() {
        refuse(UnboundProperty.findIn(context.getEnvironment()), "is not a property of this version");
    }

    private static void refuse(List<UnboundProperty> unknown, String problem) {
        if (!unknown.isEmpty()) {
            throw new InvalidGossipPropertyException(
                    unknown.get(0).name(),
                    problem,
                    unknown.stream()
                            .map(it -> "In \"%s\", correct or remove %s.".formatted(it.source(), it.name()))
                            .collect(Collectors.joining(System.lineSeparator())));
        }
    }

    /**
     * Fails if the cluster's key is among the metadata, where it would be published. Wrong
     * indentation in YAML can move it there.
     */
    public static void requireNoKeyInMetadata(Environment environment) {
        List<ConfigurationPropertyName> suspicious = UnboundProperty.sourcesOf(environment)
                .flatMap(IterableConfigurationPropertySource::stream)
                .filter(name -> KEY_IN_METADATA.matcher(name.toString()).matches())
                .toList();
        Binder binder = Binder.get(environment);
        for (ConfigurationPropertyName name : suspicious) {
            if (KEY.matcher(binder.bind(name, Bindable.of(String.class)).orElseGet(() -> ""))
                    .find()) {
                throw new InvalidGossipPropertyException(
                        name.toString(),
                        "would publish an encryption key as metadata",
                        "Move the key to " + PREFIX + ".security.key.");
            }
        }
    }

    /**
     * Fails if the list of keys skips an index. This is checked here, because Spring Boot's own
     * error message would print the keys.
     */
    private void requireKeysWithoutGap() {
        String property = PREFIX + ".security.key";
        try {
            Binder.get(context.getEnvironment()).bind(property, Bindable.listOf(String.class));
        } catch (BindException e) {
            if (e.getCause() instanceof UnboundConfigurationPropertiesException) {
                throw new InvalidGossipPropertyException(
                        property,
                        "is a list whose indexes have a gap",
                        "Number the keys from 0 without a gap, and set all of them in the same place.");
            }
        }
    }
}

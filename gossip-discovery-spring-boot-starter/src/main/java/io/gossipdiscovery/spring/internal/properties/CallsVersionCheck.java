package io.gossipdiscovery.spring.internal.properties;

import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Stops the start if the module for calls has another version than the starter, whose internal classes it uses. The
 * check runs before Spring reads the module's configuration, which could fail with an obscure linkage error.
 */
final class CallsVersionCheck implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    /** Each version of the module must have this class, and the class must not extend one of the starter. */
    private static final String MODULE = "io.gossipdiscovery.spring.calls.GossipCallsAutoConfiguration";

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        ClassLoader loader = context.getClassLoader();
        if (ClassUtils.isPresent(MODULE, loader)) {
            check(versionOf(CallsVersionCheck.class), versionOf(ClassUtils.resolveClassName(MODULE, loader)));
        }
    }

    /** A version is null if the classes do not come from a jar, as in an IDE. */
    static void check(@Nullable String starter, @Nullable String module) {
        if (starter != null && module != null && !starter.equals(module)) {
            throw new InvalidGossipPropertyException(
                    "The starter",
                    "has version %s, but gossip-discovery-calls has version %s".formatted(starter, module),
                    "Change the dependency to io.gossipdiscovery:gossip-discovery-calls:%s, or import the BOM io.gossipdiscovery:gossip-discovery-bom, which gives all modules the same version."
                            .formatted(starter));
        }
    }

    private static @Nullable String versionOf(Class<?> type) {
        return type.getPackage().getImplementationVersion();
    }
}

package io.gossipdiscovery.platform;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives a test the {@link Shop}. All tests share one, because starting its pods takes long. After a
 * failure, its state is written to {@code target/failures}, and the next test gets a new one.
 */
final class KubernetesExtension implements BeforeEachCallback, AfterEachCallback, ParameterResolver {
    @Override
    public void beforeEach(ExtensionContext context) {
        Cluster.assumePossible();
        System.out.println(name(context));
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Shop.class;
    }

    @Override
    public Shop resolveParameter(ParameterContext parameter, ExtensionContext context) {
        ExtensionContext.Store store = store(context);
        Cluster cluster = store.computeIfAbsent(Cluster.class, type -> Cluster.open(), Cluster.class);
        Shop shop = store.computeIfAbsent(Shop.class, type -> new Shop(cluster), Shop.class);
        shop.setStorefrontHasCalls(context.getRequiredTestClass().isAnnotationPresent(StorefrontWithCalls.class));
        return shop;
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        if (context.getExecutionException().isEmpty()) {
            return;
        }
        Shop shop = store(context).remove(Shop.class, Shop.class);
        if (shop == null) {
            return;
        }
        try (Namespace namespace = shop.namespace()) {
            Path directory = Files.createDirectories(Path.of("target/failures"));
            Path file = directory.resolve(name(context) + ".txt");
            Files.writeString(file, namespace.describe());
            System.out.println("    The pods' events and logs are in " + file.toAbsolutePath());
        }
    }

    /** JUnit closes what this store holds after the last test. */
    private static ExtensionContext.Store store(ExtensionContext context) {
        return context.getRoot().getStore(ExtensionContext.Namespace.create(KubernetesExtension.class));
    }

    private static String name(ExtensionContext context) {
        return context.getRequiredTestClass().getSimpleName()
                + "."
                + context.getRequiredTestMethod().getName();
    }
}

package io.gossipdiscovery.platform;

import io.gossipdiscovery.calls.internal.balancer.PriorityBalancer;
import io.gossipdiscovery.network.GuideBlocks;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** The archive with the image of the test application. It is built once for all tests. */
final class Image {
    /** Adds the module for calls and the fallback, as calls.md does. The other images run the starter alone. */
    static final String WITH_CALLS = "example/with-calls:1";

    private static final CompletableFuture<String> ARCHIVE = CompletableFuture.supplyAsync(Image::build);

    private Image() {}

    /** Returns the archive's path. The first call starts the build. */
    static CompletableFuture<String> archive() {
        return ARCHIVE;
    }

    private static String build() {
        Path target = Path.of("target").toAbsolutePath();
        URL calls = PriorityBalancer.class.getProtectionDomain().getCodeSource().getLocation();
        Lab.script("build-image")
                .run(
                        System.getProperty("java.home"),
                        target.resolve("shop.jar").toString(),
                        Path.of(URI.create(calls.toString())).toString(),
                        new GuideBlocks(Image.class).block("fallback").text());
        return target.resolve("images.tar").toString();
    }
}

package io.gossipdiscovery.platform;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** The archive with the image of the test application. It is built once for all tests. */
final class Image {
    private static final CompletableFuture<String> ARCHIVE = CompletableFuture.supplyAsync(Image::build);

    private Image() {}

    /** Returns the archive's path. The first call starts the build. */
    static CompletableFuture<String> archive() {
        return ARCHIVE;
    }

    private static String build() {
        Path target = Path.of("target").toAbsolutePath();
        Lab.script("build-image")
                .run(System.getProperty("java.home"), target.resolve("shop.jar").toString());
        return target.resolve("images.tar").toString();
    }
}

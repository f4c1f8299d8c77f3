package io.gossipdiscovery.processes;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Properties;

/** The properties of the Maven build. They come from a filtered resource, so that a test also gets them in an IDE. */
public final class Build {
    private Build() {}

    /** Returns a property that {@code build.properties} lists, such as {@code project.version}. */
    public static String property(String name) {
        Properties properties = new Properties();
        try (InputStream in = Build.class.getResourceAsStream("build.properties")) {
            properties.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Objects.requireNonNull(properties.getProperty(name), name);
    }
}

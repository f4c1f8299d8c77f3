package io.gossipdiscovery.spring.internal.properties;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.io.Resource;
import org.springframework.util.ResourceUtils;

/** Lets a property that names a file take the prefixes {@code file:} and {@code classpath:}. */
public final class FileProperty {

    private FileProperty() {}

    /**
     * Converts a location to a path in the file system. A value without a prefix is returned
     * unchanged. A class path resource may lie in a jar, so it is copied to a private temporary
     * file, which is deleted when the JVM exits.
     *
     * @param property the full name of the property, for the error message
     * @throws InvalidGossipPropertyException if a class path resource cannot be copied
     */
    public static String toPath(String property, String location) {
        try {
            if (location.startsWith(ResourceUtils.CLASSPATH_URL_PREFIX)) {
                Resource resource = new DefaultResourceLoader().getResource(location);
                Path copy = Files.createTempFile("gossip-", null);
                copy.toFile().deleteOnExit();
                return Files.write(copy, resource.getContentAsByteArray()).toString();
            }
            return location.startsWith(ResourceUtils.FILE_URL_PREFIX)
                    ? ResourceUtils.getFile(location).getPath()
                    : location;
        } catch (IOException e) {
            throw new InvalidGossipPropertyException(
                    property,
                    "cannot be read: " + e.getMessage(),
                    "Write the path of a file, or the location of an existing class path resource.");
        }
    }
}

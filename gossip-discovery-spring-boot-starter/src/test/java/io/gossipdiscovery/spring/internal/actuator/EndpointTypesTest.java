package io.gossipdiscovery.spring.internal.actuator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The page's scripts are checked against {@code endpoint.d.ts}, so it must match the records. */
class EndpointTypesTest {
    private static final Path FILE = Path.of("src/main/js/page/endpoint.d.ts");

    private static final String HEADER = """
            /*
             * The JSON of the endpoint. Do not edit: EndpointTypesTest writes this file from the Java records,
             * whose Javadoc explains the fields. A field that is null in Java is absent here.
             */

            /** A time in ISO 8601, such as "2026-03-01T12:00:00.250Z". */
            export type Instant = string;
            """;

    @Test
    void thePageHasTheTypesOfTheEndpoint() throws IOException {
        List<Class<?>> responses = Stream.of(ClusterReporter.class.getMethods())
                .<Class<?>>map(Method::getReturnType)
                .filter(Class::isRecord)
                .sorted(Comparator.comparing(Class::getName))
                .toList();
        String expected = HEADER + TypeScriptDeclarations.of(responses);
        if (Boolean.getBoolean("endpoint.rewrite")) {
            Files.writeString(FILE, expected);
        }

        assertThat(FILE)
                .as("If you changed a record, run this test with -Dendpoint.rewrite, and then .ci/run lint")
                .hasContent(expected);
    }
}

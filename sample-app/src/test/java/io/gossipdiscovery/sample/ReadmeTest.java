package io.gossipdiscovery.sample;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import javax.tools.ToolProvider;

/** The Java code that a new user copies first. */
class ReadmeTest {
    private static final Pattern BLOCK = Pattern.compile("(?s)```java\n(import .*?)```");
    private static final Pattern PUBLIC_CLASS = Pattern.compile("public class (\\w+)");

    @Test
    void theCodeOfTheReadmeCompiles(@TempDir Path folder) throws IOException {
        assertCompiles(Path.of("../README.md"), folder);
    }

    @Test
    void theCompleteProgramsOfTheFirstGuideCompile(@TempDir Path folder) throws IOException {
        assertCompiles(Path.of("../docs/guide/start.md"), folder);
    }

    private static void assertCompiles(Path document, Path folder) throws IOException {
        List<String> files = new ArrayList<>();
        Matcher block = BLOCK.matcher(Files.readString(document));
        while (block.find()) {
            Matcher name = PUBLIC_CLASS.matcher(block.group(1));
            String file = name.find() ? name.group(1) : "Block" + files.size();
            files.add(Files.writeString(folder.resolve(file + ".java"), block.group(1)).toString());
        }
        assertThat(files).isNotEmpty();
        List<String> arguments =
                new ArrayList<>(
                        List.of("-proc:none", "-cp", System.getProperty("java.class.path")));
        arguments.addAll(files);
        ByteArrayOutputStream errors = new ByteArrayOutputStream();

        int exitCode =
                ToolProvider.getSystemJavaCompiler()
                        .run(null, errors, errors, arguments.toArray(String[]::new));

        assertThat(exitCode).as("%s", errors).isZero();
    }
}

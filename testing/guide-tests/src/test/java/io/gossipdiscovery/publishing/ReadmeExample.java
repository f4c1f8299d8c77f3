package io.gossipdiscovery.publishing;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.processes.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An application outside this repository, made of the code blocks of the README. */
final class ReadmeExample {
    /** The README expects that the application has these already. */
    private static final String WEB = """
            <dependency>
                <groupId>org.springframework.boot</groupId>
                <artifactId>spring-boot-starter-webmvc</artifactId>
            </dependency>
            <dependency>
                <groupId>org.springframework.boot</groupId>
                <artifactId>spring-boot-starter-restclient</artifactId>
            </dependency>
            """;

    private static final Pattern TYPE = Pattern.compile("\\b(?:class|record|interface) ([A-Z]\\w*)");

    /** Keeps other applications on this machine out. */
    private final String cluster = UUID.randomUUID().toString();

    private final String readme;
    private final Path project;

    /** Builds the application with the released artifacts. */
    ReadmeExample(Release release) throws IOException {
        readme = Files.readString(Workspace.ROOT.resolve("README.md"));
        project = release.workspace.folder.resolve("application");

        String starter = blocks("xml").get(0).replaceFirst("<version>.*<", "<version>" + Release.VERSION + "<");
        release.writePom(
                project, Build.property("spring-boot.version"), "<dependencies>" + starter + WEB + "</dependencies>");
        Workspace.write(
                project.resolve("src/main/resources/application.yaml"),
                blocks("yaml").get(0));
        for (String code : blocks("java")) {
            assertThat(code).doesNotContain(".internal.");
            Path file = project.resolve("src/main/java/example/" + find(TYPE, code) + ".java");
            Workspace.write(file, "package example;\n" + code);
        }
        release.workspace.maven(project, List.of(), "package").assertSuccess();
    }

    /** Returns the answer that the README shows beside the {@code curl} command for this path. */
    String promisedAnswer(String path) {
        return find(Pattern.compile("curl \\S+" + path + " +# (.*)"), readme);
    }

    Program start(String id) throws IOException {
        return new Program(
                project,
                find(Pattern.compile("java -jar \\S+ (--management\\S+)"), readme),
                "--gossip.discovery.instance-id=" + id,
                "--gossip.discovery.cluster=" + cluster);
    }

    private List<String> blocks(String language) {
        List<String> blocks = Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
                .matcher(readme)
                .results()
                .map(block -> block.group(1))
                .toList();
        assertThat(blocks).as("blocks of %s in the README", language).isNotEmpty();
        return blocks;
    }

    private static String find(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        assertThat(matcher.find()).as("'%s' in:%n%s", pattern, text).isTrue();
        return matcher.group(1);
    }
}

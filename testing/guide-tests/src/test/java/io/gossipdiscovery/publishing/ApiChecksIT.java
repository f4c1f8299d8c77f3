package io.gossipdiscovery.publishing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Tests the checks of Javadoc and compatibility. A small module with our parent POM and the plugins
 * of the core is released as 1.0.0. Each test then builds a changed version 1.1.0.
 */
@Execution(ExecutionMode.SAME_THREAD)
@Tag("publishing")
class ApiChecksIT {
    private static final String PACKAGE = "io.gossipdiscovery.model";

    /** The bodies of the source files by name. */
    private static final Map<String, String> FIRST = Map.of(
            "Node",
            "public interface Node { public void start(); public void stop(); }",
            "Queue",
            "public interface Queue extends Node { @UnstableApi public void peek(); }",
            "Report",
            "public record Report(int sent) {}",
            "Totals",
            "public record Totals(int sent, int lost) {}",
            "Instance",
            "public interface Instance { public record Key(int id) {} }",
            "Draft",
            "@UnstableApi public interface Draft { public void a(); @UnstableApi public enum Part {} }",
            "Filter",
            "@FunctionalInterface public interface Filter { public void a(); }",
            "Color",
            "public enum Color { /** Red. */ RED }",
            "internal/Engine",
            "public class Engine { public void run() {} }",
            "internal/deep/Part",
            "public class Part { public void run() {} }");

    private static Workspace workspace;
    private static Path module;

    @BeforeAll
    static void releaseTheFirstVersion() throws IOException {
        workspace = new Workspace();
        module = workspace.sources.resolve("example");
        Files.createDirectory(module);

        // There is nothing to compare it with, which must not be an error.
        build("1.0.0", Map.of(), "deploy").assertSuccess();
    }

    @AfterAll
    static void close() throws IOException {
        workspace.close();
    }

    @Test
    void additionsAndChangesOfInternalOrUnstablePartsPass() throws IOException {
        Map<String, String> changes = Map.of(
                "Node",
                FIRST.get("Node").replace("}", "public int pause(int seconds); }"),
                "Report",
                "public record Report(int sent, int lost) {}",
                "Filter",
                FIRST.get("Filter").replace("}", "public default void b() {} }"),
                "Color",
                FIRST.get("Color").replace("}", ", /** Blue. */ BLUE }"),
                "Queue",
                "public interface Queue extends Node {}",
                "Draft",
                "@UnstableApi public interface Draft {}",
                "Added",
                "public interface Added {}",
                "internal/Engine",
                "public class Engine {}",
                "internal/deep/Part",
                "class Part {}");

        build("1.1.0", changes, "verify").assertSuccess();

        assertThat(module.resolve("target/japicmp/japicmp.diff"))
                .content()
                .contains("example-1.0.0.jar", PACKAGE + ".Added");
    }

    @Test
    void eachBreakIsNamed() throws IOException {
        Map<String, String> changes = Map.of(
                "Node", "public interface Node { public void start(); }",
                "Totals", "public record Totals(int sent) {}",
                "Instance", "public interface Instance { public record Key(int id, int scope) {} }",
                "Filter", "public interface Filter { public void a(); public void b(); }",
                "Color", "public enum Color { /** Blue. */ BLUE }");

        assertThat(build("1.1.0", changes, "verify").assertFailure())
                .contains(
                        "Node.stop():METHOD_REMOVED",
                        "Totals.lost():METHOD_REMOVED",
                        "Key(int):CONSTRUCTOR_REMOVED",
                        "Filter.b():METHOD_ADDED_TO_INTERFACE",
                        "Color.RED:FIELD_REMOVED");
    }

    @Test
    void eachMissingCommentIsNamed() throws IOException {
        Map<String, String> changes = Map.of(
                "Method", "public interface Method { void run(); }",
                "Constant", "public interface Constant { int LIMIT = 1; }",
                "Nested", "public interface Nested { class Inner {} }",
                "Hook", "public class Hook { protected void run() {} }",
                "Mode", "public enum Mode { PUSH }");

        assertThat(build("1.1.0", changes, "verify").assertFailure().lines())
                .filteredOn(line -> line.contains("Missing a Javadoc comment"))
                .map(line -> line.replaceAll(".*/(\\w+)\\.java.*", "$1"))
                .hasSameElementsAs(changes.keySet());
    }

    @Test
    void aBrokenLinkAndBadHtmlAreNamed() throws IOException {
        Map<String, String> changes = Map.of(
                "Link", "public enum Link { /** See {@link Nowhere}. */ A }",
                "Html", "public enum Html { /** Very <b>bold. */ A }");

        assertThat(build("1.1.0", changes, "verify").assertFailure())
                .containsPattern("Link.java.*reference not found")
                .containsPattern("Html.java.*element not closed");
    }

    private static Workspace.Result build(String version, Map<String, String> changes, String phase)
            throws IOException {
        Workspace.delete(module);
        Workspace.write(module.resolve("pom.xml"), pom(version));
        String annotation = "src/main/java/io/gossipdiscovery/annotation/UnstableApi.java";
        Workspace.write(
                module.resolve(annotation),
                Files.readString(Workspace.ROOT.resolve("gossip-discovery-core").resolve(annotation)));
        Map<String, String> files = new HashMap<>(FIRST);
        files.putAll(changes);
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = Path.of(PACKAGE.replace('.', '/'), file.getKey() + ".java");
            Workspace.write(
                    module.resolve("src/main/java").resolve(path),
                    "package %s;\nimport io.gossipdiscovery.annotation.UnstableApi;\n%s\n"
                            .formatted(path.getParent().toString().replace('/', '.'), withComments(file.getValue())));
        }
        return workspace.maven(module, Workspace.OWNER_OPTIONS, "-U", "-Prelease", phase);
    }

    /** Adds a comment before each word {@code public}. Gives each member its own line. */
    private static String withComments(String code) {
        return code.replace("{ ", "{\n").replace("*/ ", "*/\n").replaceAll("(@\\w+ )?public ", "\n/** Text. */\n$0");
    }

    private static String pom(String version) throws IOException {
        String core = Files.readString(Workspace.ROOT.resolve("gossip-discovery-core/pom.xml"));
        return """
        <project>
            <modelVersion>4.0.0</modelVersion>
            %s
            <artifactId>example</artifactId>
            <version>%s</version>
            <properties>
                <automatic.module.name>example</automatic.module.name>
                <maven.deploy.skip>false</maven.deploy.skip>
            </properties>
            <repositories>
                <repository><id>released</id><url>%s</url></repository>
            </repositories>
        </project>
        """.formatted(
                        element("parent", core),
                        version,
                        workspace.sources.resolve("target/release").toUri());
    }

    private static String element(String name, String xml) {
        String end = "</" + name + ">";
        return xml.substring(xml.indexOf("<" + name + ">"), xml.indexOf(end) + end.length());
    }
}

package io.gossipdiscovery.publishing;

import io.gossipdiscovery.processes.Build;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** A release, made as RELEASING.md says, in a copy of the repository. */
final class Release implements AutoCloseable {
    static final String VERSION = Build.property("project.version").replace("-SNAPSHOT", "");

    private static final String POM = """
            <project>
                <modelVersion>4.0.0</modelVersion>
                <parent>
                    <groupId>org.springframework.boot</groupId>
                    <artifactId>spring-boot-starter-parent</artifactId>
                    <version>%s</version>
                    <relativePath/>
                </parent>
                <groupId>com.example</groupId>
                <artifactId>%s</artifactId>
                <version>1</version>
                <repositories>
                    <repository>
                        <id>released</id>
                        <url>%s</url>
                        <releases><checksumPolicy>fail</checksumPolicy></releases>
                    </repository>
                </repositories>
                %s
                <build>
                    <finalName>application</finalName>
                    <plugins>
                        <plugin>
                            <groupId>org.springframework.boot</groupId>
                            <artifactId>spring-boot-maven-plugin</artifactId>
                        </plugin>
                    </plugins>
                </build>
            </project>
            """;

    final Workspace workspace;

    /** The Maven repository with the contents of the bundle that the workflow would upload. */
    final Path repository;

    private Release() throws IOException {
        workspace = new Workspace();
        repository = workspace.folder.resolve("bundle");
        workspace.useCurrentMaven();
        workspace
                .currentMaven(List.of(), "versions:set", "-DnewVersion=" + VERSION)
                .assertSuccess();
        workspace
                .currentMaven(
                        Workspace.OWNER_OPTIONS,
                        "-U --threads=1 -Prelease,central -DskipUpload clean deploy".split(" "))
                .assertSuccess();
        Path bundle = workspace.sources.resolve("target/central-bundle.zip");
        try (FileSystem zip = FileSystems.newFileSystem(bundle)) {
            Workspace.copy(zip.getPath("io"), Files.createDirectory(repository).resolve("io"));
        }
    }

    /** Writes the POM of an application that uses this release and makes target/application.jar. */
    void writePom(Path project, String springBoot, String dependencies) throws IOException {
        Workspace.write(
                project.resolve("pom.xml"),
                POM.formatted(springBoot, project.getFileName(), repository.toUri(), dependencies));
    }

    @Override
    public void close() throws IOException {
        workspace.close();
    }

    /** Gives the same release to all test classes, which therefore run in one thread. */
    static final class Shared implements ParameterResolver {
        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == Release.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return context.getRoot().getStore(Namespace.GLOBAL).computeIfAbsent(Release.class);
        }
    }
}

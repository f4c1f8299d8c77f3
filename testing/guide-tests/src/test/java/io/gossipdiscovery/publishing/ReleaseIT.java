package io.gossipdiscovery.publishing;

import static io.gossipdiscovery.publishing.Release.VERSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.processes.Build;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

/**
 * Follows RELEASING.md in a copy of the repository, and checks the result against <a
 * href="https://central.sonatype.org/publish/requirements/">the rules of Maven Central</a>. The
 * release also compares the API with that of the latest published release, if there is one.
 */
@ExtendWith(Release.Shared.class)
@Execution(ExecutionMode.SAME_THREAD)
@Tag("publishing")
class ReleaseIT {
    private static final String BOM = "gossip-discovery-bom";
    private static final String CORE = "gossip-discovery-core";
    private static final String STARTER = "gossip-discovery-spring-boot-starter";
    private static final String BUS = "gossip-discovery-spring-cloud-bus";
    private static final String BOOT3_STARTER = "gossip-discovery-spring-boot3-starter";
    private static final String BOOT3_BUS = "gossip-discovery-spring-boot3-cloud-bus";
    private static final String GRPC = "gossip-discovery-grpc";
    private static final String CLI = "gossip-discovery-cli";
    private static final List<String> WITH_JARS = List.of(
            CORE,
            STARTER,
            CLI,
            BUS,
            BOOT3_STARTER,
            BOOT3_BUS,
            GRPC,
            "gossip-discovery-calls",
            "gossip-discovery-migration",
            "gossip-discovery-spring-boot-admin",
            "gossip-discovery-test");
    private static final List<String> ALL =
            Stream.concat(Stream.of(BOM), WITH_JARS.stream()).toList();
    private static final List<String> JARS = List.of(".jar", "-sources.jar", "-javadoc.jar");

    private static Workspace workspace;
    private static Path repository;

    @BeforeAll
    static void release(Release release) {
        workspace = release.workspace;
        repository = release.repository;
    }

    @Test
    void theExampleOfTheReadmeRunsWithTheReleasedArtifacts(Release release) throws Exception {
        ReadmeExample example = new ReadmeExample(release);
        try (Program first = example.start("first-one");
                Program second = example.start("second-one")) {
            await().atMost(Program.LIMIT).untilAsserted(() -> {
                assertThat(first.get("/call")).isEqualTo(example.promisedAnswer("/call"));
                // The test itself never asks for this path.
                assertThat(second.requests()).contains("GET /instances");
            });
            assertThat(first.get("/actuator/health")).contains(example.promisedAnswer("/actuator/health"));
            assertThat(first.get("/actuator/gossip")).contains("first-one", "second-one");
        }
    }

    @Test
    void theSampleBuildsAndRunsWithTheBundleAlone(Release release) throws Exception {
        Path sample = workspace.sources.resolve("sample-app");
        Path project = workspace.folder.resolve("sample");
        String bom = Files.readString(workspace.sources.resolve("docs/guide/start.md"))
                .split("```(xml)?")[1]
                .replaceFirst("<version>.*<", "<version>" + VERSION + "<");
        String dependencies = Files.readString(sample.resolve("pom.xml")).split("</?dependencies>")[1];
        release.writePom(
                project,
                Build.property("spring-boot.version"),
                bom + "<dependencies>" + dependencies + "</dependencies>");
        Workspace.copy(sample.resolve("src"), project.resolve("src"));

        workspace.maven(project, List.of(), "package").assertSuccess();

        String cluster = "--gossip.discovery.cluster=" + UUID.randomUUID();
        try (Program orders = new Program(project, cluster, "--spring.profiles.active=orders");
                Program shop = new Program(project, cluster, "--spring.profiles.active=shop")) {
            await().atMost(Program.LIMIT)
                    .untilAsserted(() -> assertThat(shop.get("/")).isEqualTo(orders.get("/latest")));
        }
    }

    @Test
    void theDemonstrationOfTheReadmeRuns() throws IOException {
        String command = Files.readString(workspace.sources.resolve("README.md"))
                .split("ReleaseIT -->\n```shell\n")[1]
                .split("\n")[0];

        assertThat(workspace.asPrinted(command).assertSuccess())
                .containsSubsequence(
                        "the starter alone",
                        "/actuator/gossip",
                        "Killed orders-3",
                        "calls failed.",
                        "Stopped orders-4",
                        "All instances are stopped.")
                .doesNotContain("[INFO]");
    }

    @Test
    void aReleaseWithoutAddressAndOwnerStopsAndNamesTheProperties() {
        List<String> empty = List.of("-Drelease.url=", "-Drelease.owner=", "-Drelease.email=");

        assertThat(workspace
                        .maven(workspace.sources, empty, "-Prelease", "deploy")
                        .assertFailure())
                .contains(
                        "Set the property release.url",
                        "Set the property release.owner",
                        "Set the property release.email");
    }

    @Test
    void allModulesHaveTheNewVersion() throws IOException {
        try (Stream<Path> files = Files.walk(workspace.sources)) {
            assertThat(files.filter(file -> file.endsWith("pom.xml")))
                    .isNotEmpty()
                    .allSatisfy(pom -> assertThat(pom).content().doesNotContain("-SNAPSHOT"));
        }
    }

    @Test
    void theUploadHasExactlyThePublishedFilesWithSignaturesAndChecksums() throws IOException {
        List<String> expected = new ArrayList<>();
        for (Path file : publishedFiles()) {
            Stream.of("", ".asc", ".md5", ".sha1")
                    .forEach(ending -> expected.add(repository.relativize(file) + ending));
        }

        assertThat(entries(workspace.sources.resolve("target/central-bundle.zip")))
                // Some Maven versions add checksums that Maven Central allows but does not need.
                .filteredOn(name -> !name.matches(".*\\.(asc\\.\\w+|sha256|sha512)"))
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void signaturesAndChecksumsAreRight() throws Exception {
        for (Path file : publishedFiles()) {
            workspace.gpg("--verify", file + ".asc", file.toString()).assertSuccess();
            assertThat(Path.of(file + ".md5")).hasContent(checksum("MD5", file));
            assertThat(Path.of(file + ".sha1")).hasContent(checksum("SHA-1", file));
        }
    }

    @Test
    void eachPomIsCompleteByItself() throws Exception {
        for (String artifact : ALL) {
            Path pom = file(artifact, ".pom");
            assertThat(pom).content().doesNotContain("${", "SNAPSHOT", "<parent>", "<repositor");
            assertThat(values(pom, "groupId")).containsExactly("io.gossipdiscovery");
            assertThat(values(pom, "version")).containsExactly(VERSION);
            assertThat(values(pom, "name")).containsExactly(artifact);
            assertThat(values(pom, "description")).singleElement().asString().isNotBlank();
            assertThat(values(pom, "url")).containsExactly(Workspace.URL);
            assertThat(values(pom, "licenses/license/*"))
                    .contains("Apache-2.0", "https://www.apache.org/licenses/LICENSE-2.0.txt");
            assertThat(values(pom, "developers/developer/*")).contains(Workspace.OWNER, Workspace.EMAIL);
            String git = "scm:git:" + Workspace.URL + ".git";
            assertThat(values(pom, "scm/*")).containsExactly(git, git, Workspace.URL);
            assertThat(values(pom, "dependencies/dependency[not(version)]")).isEmpty();
            assertThat(values(pom, "dependencies/dependency[groupId='io.gossipdiscovery']/artifactId"))
                    .isSubsetOf(ALL);
        }
    }

    @Test
    void theBomListsOurJarsAndNothingElse() throws Exception {
        Path bom = file(BOM, ".pom");
        String managed = "dependencyManagement/dependencies/dependency/";

        assertThat(values(bom, managed + "artifactId")).containsExactlyInAnyOrderElementsOf(WITH_JARS);
        assertThat(values(bom, managed + "version")).containsOnly(VERSION);
        assertThat(values(bom, "dependencies/*")).isEmpty();
        for (String artifact : WITH_JARS) {
            assertThat(values(file(artifact, ".pom"), "dependencyManagement")).isEmpty();
        }
    }

    @Test
    void eachJarHasOurLicense() throws IOException {
        String license = Files.readString(Workspace.ROOT.resolve("LICENSE"));
        for (String artifact : WITH_JARS) {
            for (String jar : JARS) {
                assertThat(read(file(artifact, jar), "META-INF/LICENSE")).isEqualTo(license);
            }
        }
    }

    @Test
    void theStarterHasTheLicensesOfItsScriptLibraries() throws IOException {
        Path starter = file(STARTER, ".jar");
        List<String> list = read(starter, "META-INF/THIRD-PARTY.txt").lines().toList();

        assertThat(read(starter, list.get(list.size() - 1))).contains("htm", "The MIT License");
    }

    @Test
    void theJavadocShowsOnlyTheApiAndTheSourcesShowAll() throws IOException {
        assertThat(entries(file(CORE, "-javadoc.jar")))
                .contains("index.html", "io/gossipdiscovery/GossipDiscovery.html");
        assertThat(entries(file(CLI, "-javadoc.jar"))).contains("operate.md");
        for (String artifact : WITH_JARS) {
            assertThat(entries(file(artifact, "-javadoc.jar"))).noneMatch(name -> name.contains("/internal/"));
        }
        assertThat(entries(file(CORE, "-sources.jar"))).contains("io/gossipdiscovery/internal/swim/Swim.java");
    }

    @Test
    void theJarsForSpringBoot3HaveTheSameFilesAsThoseForSpringBoot4() throws IOException {
        for (String jar : JARS) {
            assertThat(ourFiles(BOOT3_STARTER, jar)).isEqualTo(ourFiles(STARTER, jar));
            assertThat(ourFiles(BOOT3_BUS, jar)).isEqualTo(ourFiles(BUS, jar));
        }
        String path = "io/gossipdiscovery/spring/actuator/GossipHealthIndicator.java";
        assertThat(read(file(BOOT3_STARTER, "-sources.jar"), path))
                .contains("import org.springframework.boot.actuate.health.HealthIndicator;");
    }

    @Test
    void theSbomNamesTheLibrariesThatRunButNotThoseOfTests() {
        assertThat(file(CORE, "-cyclonedx.json"))
                .content()
                .contains("CycloneDX", "pkg:maven/io.gossipdiscovery/" + CORE + "@" + VERSION)
                .contains("pkg:maven/io.netty/netty-transport@")
                .doesNotContain("junit");
    }

    /** Leaves out the copy of the POM, and nested classes. */
    private static List<String> ourFiles(String artifact, String jar) throws IOException {
        return entries(file(artifact, jar)).stream()
                .filter(name -> !name.startsWith("META-INF/maven/") && !name.contains("$"))
                .sorted()
                .toList();
    }

    private static List<Path> publishedFiles() {
        List<Path> files = new ArrayList<>();
        ALL.forEach(artifact -> files.add(file(artifact, ".pom")));
        for (String artifact : WITH_JARS) {
            JARS.forEach(jar -> files.add(file(artifact, jar)));
            files.add(file(artifact, "-cyclonedx.json"));
        }
        return files;
    }

    private static Path file(String artifact, String ending) {
        return repository.resolve(Path.of("io/gossipdiscovery", artifact, VERSION, artifact + "-" + VERSION + ending));
    }

    private static String checksum(String algorithm, Path file) throws Exception {
        return HexFormat.of().formatHex(MessageDigest.getInstance(algorithm).digest(Files.readAllBytes(file)));
    }

    private static List<String> values(Path pom, String path) throws Exception {
        Document xml = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(pom.toFile());
        NodeList nodes = (NodeList)
                XPathFactory.newInstance().newXPath().evaluate("/project/" + path, xml, XPathConstants.NODESET);
        return IntStream.range(0, nodes.getLength())
                .mapToObj(i -> nodes.item(i).getTextContent())
                .toList();
    }

    static List<String> entries(Path archive) throws IOException {
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            return zip.stream()
                    .filter(it -> !it.isDirectory())
                    .map(ZipEntry::getName)
                    .toList();
        }
    }

    static String read(Path archive, String name) throws IOException {
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            ZipEntry entry = zip.getEntry(name);
            assertThat(entry).as("%s in %s", name, archive).isNotNull();
            return new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.gossipdiscovery</groupId>
        <artifactId>gossip-discovery-parent</artifactId>
        <version>0.1.0</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>

    <artifactId>guide-tests</artifactId>
    <name>guide-tests</name>
    <description>Runs the commands and configurations of the guides, on machines with the addresses that they show, and those of RELEASING.md.</description>

    <properties>
        <maven.install.skip>true</maven.install.skip>
    </properties>

    <dependencies>
        <!-- Makes Maven build gossip.jar first. -->
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>gossip-discovery-cli</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
            <scope>test</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>processes</artifactId>
            <scope>test</scope>
        </dependency>

        <!-- Each application of the tests gets some of these, see Dependency. -->
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>gossip-discovery-spring-boot-starter</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>gossip-discovery-calls</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>gossip-discovery-spring-cloud-bus</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>gossip-discovery-migration</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-webmvc</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-restclient</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-webflux</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-security-oauth2-resource-server</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework.cloud</groupId>
            <artifactId>spring-cloud-starter-netflix-eureka-server</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework.cloud</groupId>
            <artifactId>spring-cloud-starter-consul-discovery</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <!-- Surefire runs the package "publishing", and Failsafe the package "guides". -->
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-surefire-plugin</artifactId>
                <configuration>
                    <skipTests>${suite.skipTests}</skipTests>
                    <systemPropertyVariables>
                        <project.root>${maven.multiModuleProjectDirectory}</project.root>
                        <project.version>${project.version}</project.version>
                        <spring-boot.version>${spring-boot.version}</spring-boot.version>
                        <boot3.spring-boot.version>${boot3.spring-boot.version}</boot3.spring-boot.version>
                        <spring-cloud.version>${spring-cloud.version}</spring-cloud.version>
                        <boot3.spring-cloud.version>${boot3.spring-cloud.version}</boot3.spring-cloud.version>
                        <maven.cache>${settings.localRepository}</maven.cache>
                        <!-- The test classes share one release. -->
                        <junit.jupiter.execution.parallel.enabled>false</junit.jupiter.execution.parallel.enabled>
                    </systemPropertyVariables>
                </configuration>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-failsafe-plugin</artifactId>
                <configuration>
                    <skipTests>${suite.skipITs}</skipTests>
                    <!-- If a tool is missing, the tests print why they are skipped. -->
                    <redirectTestOutputToFile>false</redirectTestOutputToFile>
                    <systemPropertyVariables>
                        <project.version>${project.version}</project.version>
                        <maven.repo.local>${settings.localRepository}</maven.repo.local>
                    </systemPropertyVariables>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <!-- Runs the tests, even with -DskipTests: ./dev guides -->
        <profile>
            <id>guides</id>
            <properties>
                <suite.skipITs>false</suite.skipITs>
            </properties>
        </profile>
        <!-- Makes a release in a temporary folder, and builds applications with it: ./dev publishing -->
        <profile>
            <id>publishing</id>
            <properties>
                <suite.skipTests>false</suite.skipTests>
            </properties>
        </profile>
    </profiles>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.gossipdiscovery</groupId>
        <artifactId>published-parent</artifactId>
        <version>0.4.0</version>
        <relativePath>../../parents/published/pom.xml</relativePath>
    </parent>

    <artifactId>gossip-discovery-bom</artifactId>
    <packaging>pom</packaging>

    <name>gossip-discovery-bom</name>
    <description>Gives all artifacts of gossip-discovery the same version. Sets no version of another library.</description>

    <properties>
        <maven.deploy.skip>false</maven.deploy.skip>
        <cyclonedx.skip>true</cyclonedx.skip>
    </properties>

    <dependencyManagement>
        <dependencies>
            <dependency>
                <groupId>io.gossipdiscovery</groupId>
                <artifactId>gossip-discovery-core</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.gossipdiscovery</groupId>
                <artifactId>gossip-discovery-spring-boot-starter</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.gossipdiscovery</groupId>
                <artifactId>gossip-discovery-spring-cloud-bus</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.gossipdiscovery</groupId>
                <artifactId>gossip-discovery-spring-boot3-starter</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.gossipdiscovery</groupId>
                <artifactId>gossip-discovery-spring-boot3-cloud-bus</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.gossipdiscovery</groupId>
                <artifactId>gossip-discovery-grpc</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.gossipdiscovery</groupId>
                <artifactId>gossip-discovery-calls</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.gossipdiscovery</groupId>
                <artifactId>gossip-discovery-migration</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.gossipdiscovery</groupId>
                <artifactId>gossip-discovery-spring-boot-admin</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.gossipdiscovery</groupId>
                <artifactId>gossip-discovery-test</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.gossipdiscovery</groupId>
                <artifactId>gossip-discovery-cli</artifactId>
                <version>${project.version}</version>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <build>
        <plugins>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>flatten-maven-plugin</artifactId>
                <configuration>
                    <!-- Otherwise, a module with the packaging "pom" publishes its original POM. -->
                    <updatePomFile>true</updatePomFile>
                    <pomElements>
                        <!-- The list above, without that of the parent. -->
                        <dependencyManagement>extended_interpolate</dependencyManagement>
                    </pomElements>
                </configuration>
            </plugin>
        </plugins>
    </build>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.gossipdiscovery</groupId>
        <artifactId>published-parent</artifactId>
        <version>0.4.0</version>
        <relativePath>../parents/published/pom.xml</relativePath>
    </parent>

    <artifactId>gossip-discovery-core</artifactId>

    <name>gossip-discovery-core</name>
    <description>The gossip protocol and the node that speaks it: JDK, Netty and SLF4J, no Spring.</description>

    <properties>
        <automatic.module.name>io.gossipdiscovery.core</automatic.module.name>
        <maven.deploy.skip>false</maven.deploy.skip>
        <!-- The oldest supported line. Gradle prefers the highest version, and would mix a newer one into an application with 4.1. -->
        <core.netty.version>4.1.135.Final</core.netty.version>
        <!-- All other modules wait for this one, so several JVMs share its tests. -->
        <forkCount>3</forkCount>
    </properties>

    <dependencyManagement>
        <dependencies>
            <dependency>
                <groupId>io.netty</groupId>
                <artifactId>netty-bom</artifactId>
                <version>${core.netty.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <dependencies>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-common</artifactId>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-buffer</artifactId>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-transport</artifactId>
        </dependency>
        <!-- Also brings the frame decoder: from netty-codec in Netty 4.1, from netty-codec-base in 4.2.
             Name neither here. A BOM for 4.1 does not know the second, and would mix both versions. -->
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-handler</artifactId>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-api</artifactId>
        </dependency>
        <!-- Lets successive snapshots of the catalog share what has not changed. -->
        <dependency>
            <groupId>org.pcollections</groupId>
            <artifactId>pcollections</artifactId>
            <version>${pcollections.version}</version>
        </dependency>
        <!-- Annotations alone: what may be null. -->
        <dependency>
            <groupId>org.jspecify</groupId>
            <artifactId>jspecify</artifactId>
        </dependency>

        <dependency>
            <groupId>com.tngtech.archunit</groupId>
            <artifactId>archunit</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-simple</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <!-- Run the compiled tests with other jars of Netty: .ci/run netty -->
    <profiles>
        <!-- As in an application with Spring Boot 4. -->
        <profile>
            <id>netty-4.2</id>
            <properties>
                <core.netty.version>4.2.22.Final</core.netty.version>
            </properties>
        </profile>
        <profile>
            <id>netty-all</id>
            <dependencies>
                <dependency>
                    <groupId>io.netty</groupId>
                    <artifactId>netty-all</artifactId>
                    <scope>test</scope>
                </dependency>
            </dependencies>
        </profile>
    </profiles>
</project>

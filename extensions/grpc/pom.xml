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

    <artifactId>gossip-discovery-grpc</artifactId>

    <name>gossip-discovery-grpc</name>
    <description>gRPC channels find their servers by gossip, and gRPC servers of Spring Boot register themselves.</description>

    <properties>
        <automatic.module.name>io.gossipdiscovery.grpc</automatic.module.name>
        <maven.deploy.skip>false</maven.deploy.skip>
        <!-- Without "processing": it warns of every annotation that our processor does not claim.
             Without "classfile": it warns of annotations in gRPC's classes that only its own build needs. -->
        <lint>all,-processing,-classfile</lint>
        <!-- The same as in Spring Boot's BOM. Written here, because that of Spring Boot 4.0 lacks them. -->
        <grpc.version>1.84.1</grpc.version>
        <spring-grpc.version>1.1.2</spring-grpc.version>
        <starters.group>org.springframework.boot</starters.group>
        <starters.client>spring-boot-starter-grpc-client</starters.client>
        <starters.server>spring-boot-starter-grpc-server</starters.server>
        <starters.version>${spring-boot.version}</starters.version>
    </properties>

    <dependencyManagement>
        <dependencies>
            <dependency>
                <groupId>io.grpc</groupId>
                <artifactId>grpc-bom</artifactId>
                <version>${grpc.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <dependencies>
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>gossip-discovery-core</artifactId>
        </dependency>
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>gossip-discovery-calls</artifactId>
        </dependency>
        <!-- The application's transport brings it. All jars of gRPC must have the same version. -->
        <dependency>
            <groupId>io.grpc</groupId>
            <artifactId>grpc-api</artifactId>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>io.grpc</groupId>
            <artifactId>grpc-util</artifactId>
            <scope>provided</scope>
        </dependency>
        <!-- Optional, so that plain Java needs no Spring. -->
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>gossip-discovery-spring-boot-starter</artifactId>
            <optional>true</optional>
        </dependency>
        <dependency>
            <groupId>org.springframework.grpc</groupId>
            <artifactId>spring-grpc-core</artifactId>
            <version>${spring-grpc.version}</version>
            <optional>true</optional>
        </dependency>
        <dependency>
            <groupId>org.jspecify</groupId>
            <artifactId>jspecify</artifactId>
        </dependency>

        <dependency>
            <groupId>${starters.group}</groupId>
            <artifactId>${starters.client}</artifactId>
            <version>${starters.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>${starters.group}</groupId>
            <artifactId>${starters.server}</artifactId>
            <version>${starters.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-webmvc</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>applications</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-test</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.tngtech.archunit</groupId>
            <artifactId>archunit</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-compiler-plugin</artifactId>
                <configuration>
                    <proc>full</proc>
                    <annotationProcessorPaths combine.children="append">
                        <path>
                            <groupId>org.springframework.boot</groupId>
                            <artifactId>spring-boot-autoconfigure-processor</artifactId>
                        </path>
                    </annotationProcessorPaths>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <!-- Before Spring Boot 4.1, Spring gRPC had starters of its own: .ci/run oldest -->
        <profile>
            <id>spring-grpc-starters</id>
            <properties>
                <starters.group>org.springframework.grpc</starters.group>
                <starters.client>spring-grpc-client-spring-boot-starter</starters.client>
                <starters.server>spring-grpc-server-spring-boot-starter</starters.server>
                <starters.version>${spring-grpc.version}</starters.version>
            </properties>
        </profile>
    </profiles>
</project>

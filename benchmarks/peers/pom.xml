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

    <artifactId>benchmark-peers</artifactId>
    <packaging>pom</packaging>

    <name>benchmark-peers</name>
    <description>The benchmark application with other discovery clients, and their servers. Only the profile "bench" builds them.</description>

    <modules>
        <module>consul</module>
        <module>eureka</module>
        <module>eureka-server</module>
        <module>zookeeper</module>
    </modules>

    <properties>
        <automatic.module.name>io.gossipdiscovery.bench.peers</automatic.module.name>
        <!-- Dependencies of the other clients have conflicting versions. -->
        <enforcer.skip>true</enforcer.skip>
    </properties>
</project>

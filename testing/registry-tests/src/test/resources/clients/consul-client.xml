<?xml version="1.0" encoding="UTF-8"?>
<!-- The Consul client of Orbitz or Kiwi. SameAsConsulIT sets the properties, and asks Maven for its class path. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
    <modelVersion>4.0.0</modelVersion>

    <groupId>io.gossipdiscovery</groupId>
    <artifactId>consul-reader</artifactId>
    <version>1</version>

    <dependencies>
        <dependency>
            <groupId>${client.group}</groupId>
            <artifactId>consul-client</artifactId>
            <version>${client.version}</version>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-dependency-plugin</artifactId>
                <version>3.8.1</version>
            </plugin>
        </plugins>
    </build>
</project>

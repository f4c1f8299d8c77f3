<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.gossipdiscovery</groupId>
        <artifactId>gossip-discovery-parent</artifactId>
        <version>0.4.0</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>

    <artifactId>benchmark-libraries</artifactId>

    <name>benchmark-libraries</name>
    <description>Compares the node with other cluster libraries. Only the profile "bench" builds it.</description>

    <properties>
        <automatic.module.name>io.gossipdiscovery.bench.libraries</automatic.module.name>
        <!-- Dependencies of the other libraries have conflicting versions. -->
        <enforcer.skip>true</enforcer.skip>

        <!-- What to compare. See docs/internals/benchmarks.md. -->
        <bench.libraries>gossip-discovery,hazelcast,jgroups,pekko,scalecube,serf</bench.libraries>
        <bench.nodes>10</bench.nodes>
        <bench>start,idle,change,event,leave,kill</bench>
        <bench.repeat>5</bench.repeat>

        <hazelcast.version>5.7.0</hazelcast.version>
        <jgroups.version>5.5.7.Final</jgroups.version>
        <pekko.version>1.7.0</pekko.version>
        <scalecube.version>2.7.10</scalecube.version>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>processes</artifactId>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-simple</artifactId>
        </dependency>
        <dependency>
            <groupId>com.hazelcast</groupId>
            <artifactId>hazelcast</artifactId>
            <version>${hazelcast.version}</version>
        </dependency>
        <dependency>
            <groupId>org.jgroups</groupId>
            <artifactId>jgroups</artifactId>
            <version>${jgroups.version}</version>
        </dependency>
        <dependency>
            <groupId>org.apache.pekko</groupId>
            <artifactId>pekko-distributed-data_2.13</artifactId>
            <version>${pekko.version}</version>
        </dependency>
        <dependency>
            <groupId>io.scalecube</groupId>
            <artifactId>scalecube-cluster</artifactId>
            <version>${scalecube.version}</version>
        </dependency>
        <dependency>
            <groupId>io.scalecube</groupId>
            <artifactId>scalecube-transport-netty</artifactId>
            <version>${scalecube.version}</version>
        </dependency>
        <dependency>
            <groupId>org.jfree</groupId>
            <artifactId>jfreechart</artifactId>
            <version>${jfreechart.version}</version>
        </dependency>
        <dependency>
            <groupId>org.apache.xmlgraphics</groupId>
            <artifactId>batik-svggen</artifactId>
            <version>${batik.version}</version>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>exec-maven-plugin</artifactId>
                <version>${exec-plugin.version}</version>
                <executions>
                    <execution>
                        <id>benchmarks</id>
                        <phase>integration-test</phase>
                        <goals>
                            <goal>exec</goal>
                        </goals>
                        <configuration>
                            <executable>${java.home}/bin/java</executable>
                            <arguments>
                                <argument>-Djava.awt.headless=true</argument>
                                <argument>-Dbench.repeat=${bench.repeat}</argument>
                                <argument>-classpath</argument>
                                <classpath/>
                                <argument>io.gossipdiscovery.bench.libraries.LibraryBenchmarks</argument>
                                <argument>${project.build.directory}</argument>
                                <argument>${bench.libraries}</argument>
                                <argument>${bench.nodes}</argument>
                                <argument>${bench}</argument>
                            </arguments>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>

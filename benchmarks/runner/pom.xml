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

    <artifactId>benchmark-runner</artifactId>

    <name>benchmark-runner</name>
    <description>Measures speed and costs: clusters of real processes, and calls between Spring Boot applications.</description>

    <properties>
        <automatic.module.name>io.gossipdiscovery.bench</automatic.module.name>
        <!-- Names of benchmarks, separated by commas. See docs/internals/benchmarks.md. -->
        <bench>all</bench>
        <!-- How often to repeat each measurement. If empty, each benchmark uses its usual number. -->
        <bench.repeat/>
        <!-- For the benchmarks "outlier" and "late-calls": names of faults or cases, separated by commas. If empty, all of them. -->
        <bench.faults/>
        <bench.seed>1</bench.seed>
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
        <!-- Maven must build its boot jars first. Nothing of it is on our class path. -->
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>benchmark-app</artifactId>
            <version>${project.version}</version>
            <scope>runtime</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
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

    <profiles>
        <!-- Runs the benchmarks, see docs/internals/benchmarks.md. -->
        <profile>
            <id>bench</id>
            <!-- Maven must build its jars first, too. -->
            <dependencies>
                <dependency>
                    <groupId>io.gossipdiscovery</groupId>
                    <artifactId>benchmark-peers</artifactId>
                    <version>${project.version}</version>
                    <scope>runtime</scope>
                    <exclusions>
                        <exclusion>
                            <groupId>*</groupId>
                            <artifactId>*</artifactId>
                        </exclusion>
                    </exclusions>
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
                                        <argument>-Dbench.directory=${project.basedir}/..</argument>
                                        <argument>-Dbench.repeat=${bench.repeat}</argument>
                                        <argument>-Dbench.faults=${bench.faults}</argument>
                                        <argument>-Dbench.seed=${bench.seed}</argument>
                                        <argument>-Djava.awt.headless=true</argument>
                                        <argument>-Duser.home=${project.build.directory}</argument>
                                        <argument>-classpath</argument>
                                        <classpath/>
                                        <argument>io.gossipdiscovery.bench.Benchmarks</argument>
                                        <argument>${bench}</argument>
                                    </arguments>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
    </profiles>
</project>

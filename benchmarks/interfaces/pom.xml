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

    <artifactId>benchmark-interfaces</artifactId>

    <name>benchmark-interfaces</name>
    <description>Measures each interface of one application in a large cluster. Only the profile "bench" builds it.</description>

    <properties>
        <automatic.module.name>io.gossipdiscovery.bench.interfaces</automatic.module.name>
        <!-- Dependencies of Eureka's client have conflicting versions. -->
        <enforcer.skip>true</enforcer.skip>

        <!-- "all", "simulation", or names of the enum Measurement in lower case, separated by commas. -->
        <bench>all</bench>
        <!-- Names of the enum Setup in lower case. -->
        <bench.setups>starter,calls,migration,eureka,consul</bench.setups>
        <!-- A simulation needs about 1 kB for each pair of members, so it must set smaller sizes. -->
        <bench.members>50,500,10000</bench.members>
        <!-- The instances of each service, and the bytes of additional metadata in each instance. -->
        <bench.replicas>10</bench.replicas>
        <bench.metadata>0</bench.metadata>
        <!-- Options for the JVM of the application, for example to start a profiler. -->
        <bench.jvm/>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>gossip-discovery-spring-boot-starter</artifactId>
        </dependency>
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>gossip-discovery-calls</artifactId>
        </dependency>
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>gossip-discovery-grpc</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>gossip-discovery-migration</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>processes</artifactId>
        </dependency>
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>simulator</artifactId>
            <version>${project.version}</version>
        </dependency>
        <!-- Maven must build its jar first. Nothing of it is on our class path. -->
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>gossip-discovery-cli</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
            <scope>runtime</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-webmvc</artifactId>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-restclient</artifactId>
        </dependency>
        <!-- Spring Cloud has a reactive discovery client only if WebClient is present. -->
        <dependency>
            <groupId>org.springframework</groupId>
            <artifactId>spring-webflux</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework</groupId>
            <artifactId>spring-test</artifactId>
        </dependency>
        <dependency>
            <groupId>org.springframework.cloud</groupId>
            <artifactId>spring-cloud-starter-netflix-eureka-client</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.micrometer</groupId>
            <artifactId>micrometer-registry-prometheus</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.grpc</groupId>
            <artifactId>grpc-stub</artifactId>
        </dependency>
        <dependency>
            <groupId>io.grpc</groupId>
            <artifactId>grpc-netty</artifactId>
            <scope>runtime</scope>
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
                                <argument>-Dbench=${bench}</argument>
                                <argument>-Dbench.setups=${bench.setups}</argument>
                                <argument>-Dbench.members=${bench.members}</argument>
                                <argument>-Dbench.replicas=${bench.replicas}</argument>
                                <argument>-Dbench.metadata=${bench.metadata}</argument>
                                <argument>-Dbench.jvm=${bench.jvm}</argument>
                                <argument>-Dbench.cli=${project.basedir}/../../extensions/cli/target/gossip.jar</argument>
                                <argument>-classpath</argument>
                                <classpath/>
                                <argument>io.gossipdiscovery.bench.interfaces.InterfaceBenchmarks</argument>
                            </arguments>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>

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

    <artifactId>benchmark-app</artifactId>

    <name>benchmark-app</name>
    <description>The Spring Boot application that the benchmarks start, call and kill, with and without the starter.</description>

    <properties>
        <automatic.module.name>io.gossipdiscovery.bench.app</automatic.module.name>
    </properties>

    <dependencies>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-webmvc</artifactId>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-restclient</artifactId>
        </dependency>
        <dependency>
            <groupId>org.springframework.cloud</groupId>
            <artifactId>spring-cloud-starter-loadbalancer</artifactId>
        </dependency>
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>gossip-discovery-spring-boot-starter</artifactId>
        </dependency>
    </dependencies>

    <profiles>
        <!-- Boot jars of the same application, with different dependencies. -->
        <profile>
            <id>bench</id>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.springframework.boot</groupId>
                        <artifactId>spring-boot-maven-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>gossip</id>
                                <goals>
                                    <goal>repackage</goal>
                                </goals>
                                <configuration>
                                    <finalName>gossip</finalName>
                                    <attach>false</attach>
                                    <classifier>app</classifier>
                                </configuration>
                            </execution>
                            <!-- With LoadBalancer and Actuator, without discovery. -->
                            <execution>
                                <id>actuator</id>
                                <goals>
                                    <goal>repackage</goal>
                                </goals>
                                <configuration>
                                    <finalName>actuator</finalName>
                                    <attach>false</attach>
                                    <classifier>app</classifier>
                                    <excludeGroupIds>io.gossipdiscovery,io.netty</excludeGroupIds>
                                </configuration>
                            </execution>
                            <!-- With LoadBalancer only. -->
                            <execution>
                                <id>plain</id>
                                <goals>
                                    <goal>repackage</goal>
                                </goals>
                                <configuration>
                                    <finalName>plain</finalName>
                                    <attach>false</attach>
                                    <classifier>app</classifier>
                                    <excludeGroupIds>io.gossipdiscovery,io.netty,org.hdrhistogram,org.latencyutils</excludeGroupIds>
                                    <excludes>
                                        <exclude>
                                            <groupId>org.springframework.boot</groupId>
                                            <artifactId>spring-boot-starter-actuator</artifactId>
                                        </exclude>
                                        <exclude>
                                            <groupId>org.springframework.boot</groupId>
                                            <artifactId>spring-boot-actuator-autoconfigure</artifactId>
                                        </exclude>
                                        <exclude>
                                            <groupId>org.springframework.boot</groupId>
                                            <artifactId>spring-boot-actuator</artifactId>
                                        </exclude>
                                        <exclude>
                                            <groupId>org.springframework.boot</groupId>
                                            <artifactId>spring-boot-health</artifactId>
                                        </exclude>
                                        <exclude>
                                            <groupId>org.springframework.boot</groupId>
                                            <artifactId>spring-boot-starter-micrometer-metrics</artifactId>
                                        </exclude>
                                        <exclude>
                                            <groupId>org.springframework.boot</groupId>
                                            <artifactId>spring-boot-micrometer-metrics</artifactId>
                                        </exclude>
                                        <exclude>
                                            <groupId>org.springframework.boot</groupId>
                                            <artifactId>spring-boot-micrometer-observation</artifactId>
                                        </exclude>
                                        <exclude>
                                            <groupId>io.micrometer</groupId>
                                            <artifactId>micrometer-core</artifactId>
                                        </exclude>
                                        <exclude>
                                            <groupId>io.micrometer</groupId>
                                            <artifactId>micrometer-jakarta9</artifactId>
                                        </exclude>
                                    </excludes>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
    </profiles>
</project>

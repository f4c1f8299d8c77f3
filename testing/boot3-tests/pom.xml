<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.gossipdiscovery</groupId>
        <artifactId>boot3-parent</artifactId>
        <version>0.4.0</version>
        <relativePath>../../parents/boot3/pom.xml</relativePath>
    </parent>

    <artifactId>boot3-tests</artifactId>

    <name>boot3-tests</name>
    <description>Runs integration tests, and the tests of the extensions for calls, tests and migration, on Spring Boot 3.</description>

    <properties>
        <automatic.module.name>io.gossipdiscovery.boot3</automatic.module.name>
        <spring-cloud.version>${boot3.spring-cloud.version}</spring-cloud.version>
        <spring-boot-admin.version>3.5.8</spring-boot-admin.version>
        <boot3.original>${project.basedir}/../integration-tests</boot3.original>
        <!-- Both gateways, each HTTP client, the bus, Devtools, and the modules that serve both versions of Spring Boot. -->
        <boot3.included>**/GatewayTest.java,**/GatewayRestartTest.java,**/ConnectionFaultsTest.java,**/RetryRecipesTest.java,**/SameRequestsTest.java,**/BusTest.java,**/DevtoolsTest.java,
            **/Applications.java,**/Backend.java,**/BootLine.java,**/CallerApplications.java,**/Callers.java,**/Certificate.java,**/Http.java,
            **/RestartingApplication.java,**/ShopApplication.java,**/ImpostorTest.java,**/OutlierInstanceTest.java,**/OwnRulesTest.java,
            **/AdminServerTest.java,**/AspectsTest.java,**/Eureka.java,**/GatewaySignalsTest.java,**/TimeoutRecipesTest.java,
            **/ServedRequestsTest.java,**/MissingServiceTest.java,**/LostInstanceTest.java,**/StoreProcess.java,
            **/GatewayRoutesTest.java,**/GuidePropertiesTest.java,**/PriceChanged.java,test/resources/**</boot3.included>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>gossip-discovery-spring-boot3-starter</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>gossip-discovery-spring-boot3-cloud-bus</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>processes</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>gossip-discovery-calls</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>gossip-discovery-migration</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>gossip-discovery-spring-boot-admin</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>gossip-discovery-test</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.github.ben-manes.caffeine</groupId>
            <artifactId>caffeine</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.micrometer</groupId>
            <artifactId>micrometer-registry-prometheus</artifactId>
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
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-web</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-webflux</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-devtools</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework.cloud</groupId>
            <artifactId>${gateway-webflux.starter}</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework.cloud</groupId>
            <artifactId>${gateway-webmvc.starter}</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework.cloud</groupId>
            <artifactId>spring-cloud-starter-openfeign</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.github.openfeign</groupId>
            <artifactId>feign-hc5</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.eclipse.jetty</groupId>
            <artifactId>jetty-client</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.eclipse.jetty</groupId>
            <artifactId>jetty-reactive-httpclient</artifactId>
            <version>4.0.13</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.apache.httpcomponents.core5</groupId>
            <artifactId>httpcore5-reactive</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework.retry</groupId>
            <artifactId>spring-retry</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework.cloud</groupId>
            <artifactId>spring-cloud-starter-netflix-eureka-client</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework.cloud</groupId>
            <artifactId>spring-cloud-starter-netflix-eureka-server</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>de.codecentric</groupId>
            <artifactId>spring-boot-admin-starter-server</artifactId>
            <version>${spring-boot-admin.version}</version>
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
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>build-helper-maven-plugin</artifactId>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-antrun-plugin</artifactId>
                <executions>
                    <!-- Only the tests. They run with the published classes, which are compiled with Spring Boot 4. -->
                    <execution>
                        <id>copy-tests-of-extensions</id>
                        <phase>process-sources</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target>
                                <copy todir="${project.build.directory}/copied/test/java">
                                    <fileset dir="${project.basedir}/../../extensions/test/src/test/java" includes="**/spring/**"/>
                                    <fileset dir="${project.basedir}/../../extensions/migration/src/test/java"/>
                                    <!-- Spring Framework 6 has no API versions. The others need the files and the class path of their own module. -->
                                    <fileset dir="${project.basedir}/../../extensions/calls/src/test/java" includes="**/spring/**"
                                             excludes="**/ApiVersionTest.java,**/ArchitectureTest.java,**/MetricsDocsTest.java,**/OptionalJarsTest.java,**/*Benchmark.java"/>
                                </copy>
                                <replace dir="${project.build.directory}/copied/test/java" encoding="UTF-8" includes="**/spring/calls/**"
                                         replacefilterfile="${project.basedir}/../../extensions/spring-boot3-starter/moved-classes.properties"/>
                            </target>
                        </configuration>
                    </execution>
                    <execution>
                        <id>copy-migration-from-eureka</id>
                        <phase>process-sources</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target>
                                <copy todir="${project.build.directory}/copied/test/java">
                                    <fileset dir="${project.basedir}/../registry-tests/src/test/java"
                                             includes="**/FromEurekaTest.java,**/Rollouts.java,**/Application.java,**/Deployment.java,
                                                       **/Load.java,**/Registry.java,**/Servers.java,**/Programs.java"/>
                                </copy>
                                <replace dir="${project.build.directory}/copied/test/java" encoding="UTF-8" includes="**/registries/**"
                                         replacefilterfile="${project.basedir}/../../extensions/spring-boot3-starter/moved-classes.properties"/>
                            </target>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-surefire-plugin</artifactId>
                <configuration>
                    <forkCount>2</forkCount>
                    <!-- Spring Boot's test support loads Mockito's agent. With class data sharing, the JVM warns about that. -->
                    <argLine>${test.jvm} -Xshare:off</argLine>
                    <systemPropertyVariables>
                        <!-- No name server is asked, also not for the names that must be unknown. -->
                        <jdk.net.hosts.file>${boot3.original}/src/test/resources/hosts</jdk.net.hosts.file>
                        <!-- Otherwise, a client computes a second key for each TLS handshake. -->
                        <jdk.tls.namedGroups>x25519</jdk.tls.namedGroups>
                    </systemPropertyVariables>
                    <!-- Only the tests that need these libraries turn them on. Some contexts do not read application.properties. -->
                    <environmentVariables>
                        <EUREKA_CLIENT_ENABLED>false</EUREKA_CLIENT_ENABLED>
                        <SPRING_CLOUD_GATEWAY_SERVER_WEBFLUX_ENABLED>false</SPRING_CLOUD_GATEWAY_SERVER_WEBFLUX_ENABLED>
                        <SPRING_CLOUD_GATEWAY_SERVER_WEBMVC_ENABLED>false</SPRING_CLOUD_GATEWAY_SERVER_WEBMVC_ENABLED>
                        <!-- An application runs without the module for calls, unless its test clears this property. -->
                        <SPRING_AUTOCONFIGURE_EXCLUDE>io.gossipdiscovery.spring.calls.GossipCallsAutoConfiguration</SPRING_AUTOCONFIGURE_EXCLUDE>
                    </environmentVariables>
                </configuration>
                <executions>
                    <execution>
                        <id>default-test</id>
                        <configuration>
                            <excludes>
                                <exclude>**/ProcessedTest.java</exclude>
                                <exclude>**/*$*</exclude>
                            </excludes>
                        </configuration>
                    </execution>
                    <!-- ProcessedTest needs a JVM in which Spring has not made its proxy classes yet. -->
                    <execution>
                        <id>processed-test</id>
                        <goals>
                            <goal>test</goal>
                        </goals>
                        <configuration>
                            <includes>
                                <include>**/ProcessedTest.java</include>
                            </includes>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>

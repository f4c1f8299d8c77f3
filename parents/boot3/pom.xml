<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.gossipdiscovery</groupId>
        <artifactId>published-parent</artifactId>
        <version>0.4.0</version>
        <relativePath>../published/pom.xml</relativePath>
    </parent>

    <artifactId>boot3-parent</artifactId>
    <packaging>pom</packaging>

    <name>boot3-parent</name>
    <description>Builds a module for Spring Boot 3 from the sources of its original.</description>

    <properties>
        <spring-boot.version>${boot3.spring-boot.version}</spring-boot.version>
        <!-- The files below src that a module for Spring Boot 3 copies from its original. -->
        <boot3.included>**</boot3.included>
        <boot3.excluded/>
        <gateway-webflux.starter>spring-cloud-starter-gateway-server-webflux</gateway-webflux.starter>
        <gateway-webmvc.starter>spring-cloud-starter-gateway-server-webmvc</gateway-webmvc.starter>

        <!-- The profile "boot3-tests" skips the tests of all other modules. -->
        <skipTests>false</skipTests>
    </properties>

    <build>
        <pluginManagement>
            <plugins>
                <!-- The next two plugins build a module for Spring Boot 3 from the sources of the module ${boot3.original}.
                     A file in the module's own src replaces the original with the same path. See testing/README.md. -->
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-antrun-plugin</artifactId>
                    <executions>
                        <execution>
                            <id>copy-sources</id>
                            <phase>generate-sources</phase>
                            <goals>
                                <goal>run</goal>
                            </goals>
                            <configuration>
                                <target>
                                    <delete dir="${project.build.directory}/copied"/>
                                    <copy todir="${project.build.directory}/copied">
                                        <fileset dir="${boot3.original}/src" includes="${boot3.included}" excludes="${boot3.excluded}">
                                            <present present="srconly" targetdir="${project.basedir}/src"/>
                                        </fileset>
                                    </copy>
                                    <replace dir="${project.build.directory}/copied" encoding="UTF-8"
                                             includes="**/*.java,**/*.factories,**/*.imports"
                                             replacefilterfile="${maven.multiModuleProjectDirectory}/extensions/spring-boot3-starter/moved-classes.properties"/>
                                    <!-- Spring Boot 3 knows an optional parameter of an endpoint only by Spring's annotation. -->
                                    <replace dir="${project.build.directory}/copied" encoding="UTF-8" includes="main/**/*Endpoint.java"
                                             token="org.jspecify.annotations.Nullable" value="org.springframework.lang.Nullable"/>
                                </target>
                            </configuration>
                        </execution>
                    </executions>
                </plugin>
                <plugin>
                    <groupId>org.codehaus.mojo</groupId>
                    <artifactId>build-helper-maven-plugin</artifactId>
                    <version>${build-helper-plugin.version}</version>
                    <executions>
                        <execution>
                            <id>copied-main</id>
                            <phase>generate-sources</phase>
                            <goals>
                                <goal>add-source</goal>
                                <goal>add-resource</goal>
                            </goals>
                            <configuration>
                                <sources>${project.build.directory}/copied/main/java</sources>
                                <resources>
                                    <resource>
                                        <directory>${project.build.directory}/copied/main/resources</directory>
                                    </resource>
                                </resources>
                            </configuration>
                        </execution>
                        <execution>
                            <id>copied-test</id>
                            <phase>generate-test-sources</phase>
                            <goals>
                                <goal>add-test-source</goal>
                                <goal>add-test-resource</goal>
                            </goals>
                            <configuration>
                                <sources>${project.build.directory}/copied/test/java</sources>
                                <resources>
                                    <resource>
                                        <directory>${project.build.directory}/copied/test/resources</directory>
                                    </resource>
                                </resources>
                            </configuration>
                        </execution>
                    </executions>
                </plugin>
            </plugins>
        </pluginManagement>
    </build>

    <profiles>
        <!-- For the suite "oldest". Spring Cloud 2024.0 has other names for the starters and properties of its gateways. -->
        <profile>
            <id>boot34</id>
            <properties>
                <gateway-webflux.starter>spring-cloud-starter-gateway</gateway-webflux.starter>
                <gateway-webmvc.starter>spring-cloud-starter-gateway-mvc</gateway-webmvc.starter>
            </properties>
            <build>
                <pluginManagement>
                    <plugins>
                        <plugin>
                            <groupId>org.apache.maven.plugins</groupId>
                            <artifactId>maven-antrun-plugin</artifactId>
                            <executions>
                                <execution>
                                    <id>rename-gateway-properties</id>
                                    <phase>generate-test-sources</phase>
                                    <goals>
                                        <goal>run</goal>
                                    </goals>
                                    <configuration>
                                        <target>
                                            <replace dir="${project.build.directory}/copied" encoding="UTF-8" includes="test/**">
                                                <replacefilter token="spring.cloud.gateway.server.webflux" value="spring.cloud.gateway"/>
                                                <replacefilter token="spring.cloud.gateway.server.webmvc" value="spring.cloud.gateway.mvc"/>
                                            </replace>
                                        </target>
                                    </configuration>
                                </execution>
                            </executions>
                        </plugin>
                        <plugin>
                            <groupId>org.apache.maven.plugins</groupId>
                            <artifactId>maven-compiler-plugin</artifactId>
                            <configuration>
                                <testExcludes>
                                    <!-- The guide's timeouts use properties of Spring Boot 3.5. -->
                                    <exclude>**/integration/GuidePropertiesTest.java</exclude>
                                    <exclude>**/integration/TimeoutRecipesTest.java</exclude>
                                    <!-- These need Callers, which builds its HTTP clients with classes of Spring Boot 3.5. -->
                                    <exclude>**/integration/Caller*.java</exclude>
                                    <exclude>**/integration/ClientSettings.java</exclude>
                                    <exclude>**/integration/StoreProcess.java</exclude>
                                    <exclude>**/integration/ConnectionFaultsTest.java</exclude>
                                    <exclude>**/integration/ImpostorTest.java</exclude>
                                    <exclude>**/integration/LostInstanceTest.java</exclude>
                                    <exclude>**/integration/MissingServiceTest.java</exclude>
                                    <exclude>**/integration/OutlierInstanceTest.java</exclude>
                                    <exclude>**/integration/RetryRecipesTest.java</exclude>
                                    <exclude>**/integration/SameRequestsTest.java</exclude>
                                </testExcludes>
                            </configuration>
                        </plugin>
                        <plugin>
                            <groupId>org.apache.maven.plugins</groupId>
                            <artifactId>maven-surefire-plugin</artifactId>
                            <configuration>
                                <environmentVariables>
                                    <SPRING_CLOUD_GATEWAY_ENABLED>false</SPRING_CLOUD_GATEWAY_ENABLED>
                                    <SPRING_CLOUD_GATEWAY_MVC_ENABLED>false</SPRING_CLOUD_GATEWAY_MVC_ENABLED>
                                </environmentVariables>
                            </configuration>
                        </plugin>
                    </plugins>
                </pluginManagement>
            </build>
        </profile>
    </profiles>
</project>

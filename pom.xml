<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <groupId>io.gossipdiscovery</groupId>
    <artifactId>gossip-discovery-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <packaging>pom</packaging>

    <name>gossip-discovery</name>
    <description>Service discovery for Spring Boot with no server to run: the applications find each other by gossip.</description>

    <licenses>
        <license>
            <name>Apache-2.0</name>
            <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
        </license>
    </licenses>

    <!-- The other modules are in the profile "all". -->
    <modules>
        <module>gossip-discovery-core</module>
        <module>gossip-discovery-spring-boot-starter</module>
        <module>sample-app</module>
    </modules>

    <properties>
        <maven.compiler.release>17</maven.compiler.release>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
        <!-- Fixed, so that the same sources make the same bytes. -->
        <project.build.outputTimestamp>2026-11-22T00:00:00Z</project.build.outputTimestamp>
        <!-- Off under a JDK newer than the one we compile for: see the profile at the end. -->
        <warnings.fail>true</warnings.fail>
        <lint>all</lint>
        <!-- Tests with @Tag("slow") run in .ci/run only. -Dtest.excluded= runs them too. -->
        <test.excluded>slow</test.excluded>
        <!-- Most tests are over before the second compiler pays off. The simulator turns it on again. -->
        <test.jit>-XX:TieredStopAtLevel=1</test.jit>
        <!-- Without nodelay, the JDK's web server needs 40 ms for each call.
             slf4j-simple shows only warnings and errors. The last two options
             allow Netty's native code and Mockito's agent on newer JDKs. -->
        <test.jvm>
            ${test.jit} -XX:+UseSerialGC -Xmx1g -Dsun.net.httpserver.nodelay=true -Dorg.slf4j.simpleLogger.defaultLogLevel=warn
            --enable-native-access=ALL-UNNAMED -XX:+EnableDynamicAgentLoading
        </test.jvm>

        <!-- What we build against. Kept here and never in what users inherit: see flatten-maven-plugin below. -->
        <spring-boot.version>4.2.0</spring-boot.version>
        <spring-cloud.version>2026.0.0</spring-cloud.version>
        <jmh.version>1.37</jmh.version>
        <archunit.version>1.5.0</archunit.version>
        <picocli.version>4.7.7</picocli.version>
        <!-- The last that runs on JDK 17. -->
        <error-prone.version>2.42.0</error-prone.version>
        <nullaway.version>0.12.12</nullaway.version>

        <!-- What we build with. -->
        <clean-plugin.version>3.5.0</clean-plugin.version>
        <compiler-plugin.version>3.15.0</compiler-plugin.version>
        <deploy-plugin.version>3.1.4</deploy-plugin.version>
        <enforcer-plugin.version>3.6.3</enforcer-plugin.version>
        <exec-plugin.version>3.5.1</exec-plugin.version>
        <!-- 1.9.0 needs Maven 3.9. -->
        <flatten-plugin.version>1.8.0</flatten-plugin.version>
        <install-plugin.version>3.1.4</install-plugin.version>
        <jar-plugin.version>3.5.1</jar-plugin.version>
        <resources-plugin.version>3.5.0</resources-plugin.version>
        <shade-plugin.version>3.6.2</shade-plugin.version>
        <!-- 3.10 and later refuse the formatter below under JDK 25. -->
        <spotless-plugin.version>3.9.0</spotless-plugin.version>
        <surefire.version>3.5.6</surefire.version>
        <!-- The last that runs on JDK 17; it knows JDK 25's compiler too. -->
        <google-java-format.version>1.28.0</google-java-format.version>
    </properties>

    <dependencyManagement>
        <dependencies>
            <dependency>
                <groupId>org.springframework.boot</groupId>
                <artifactId>spring-boot-dependencies</artifactId>
                <version>${spring-boot.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
            <dependency>
                <groupId>org.springframework.cloud</groupId>
                <artifactId>spring-cloud-dependencies</artifactId>
                <version>${spring-cloud.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>

            <dependency>
                <groupId>io.gossipdiscovery</groupId>
                <artifactId>gossip-discovery-core</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.gossipdiscovery</groupId>
                <artifactId>gossip-discovery-test</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.gossipdiscovery</groupId>
                <artifactId>gossip-discovery-spring-boot-starter</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.gossipdiscovery</groupId>
                <artifactId>gossip-discovery-spring-cloud-bus</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.gossipdiscovery</groupId>
                <artifactId>network-tests</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>com.tngtech.archunit</groupId>
                <artifactId>archunit</artifactId>
                <version>${archunit.version}</version>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <build>
        <pluginManagement>
            <plugins>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-clean-plugin</artifactId>
                    <version>${clean-plugin.version}</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-resources-plugin</artifactId>
                    <version>${resources-plugin.version}</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-compiler-plugin</artifactId>
                    <version>${compiler-plugin.version}</version>
                    <configuration>
                        <parameters>true</parameters>
                        <showWarnings>true</showWarnings>
                        <showDeprecation>true</showDeprecation>
                        <failOnWarning>${warnings.fail}</failOnWarning>
                        <!-- Annotation processors run only in modules that name them. -->
                        <proc>none</proc>
                        <compilerArgs>
                            <arg>-Xlint:${lint}</arg>
                            <!-- Otherwise, the JVM generates classes for each "a" + b when the application starts. -->
                            <arg>-XDstringConcat=inline</arg>
                        </compilerArgs>
                    </configuration>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-surefire-plugin</artifactId>
                    <version>${surefire.version}</version>
                    <configuration>
                        <argLine>${test.jvm}</argLine>
                        <excludedGroups>${test.excluded}</excludedGroups>
                        <includes>
                            <include>**/*Test.java</include>
                        </includes>
                    </configuration>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-failsafe-plugin</artifactId>
                    <version>${surefire.version}</version>
                    <configuration>
                        <argLine>${test.jvm}</argLine>
                        <includes>
                            <include>**/*IT.java</include>
                        </includes>
                    </configuration>
                    <executions>
                        <execution>
                            <goals>
                                <goal>integration-test</goal>
                                <goal>verify</goal>
                            </goals>
                        </execution>
                    </executions>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-jar-plugin</artifactId>
                    <version>${jar-plugin.version}</version>
                    <configuration>
                        <archive>
                            <manifest>
                                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
                            </manifest>
                            <manifestEntries>
                                <Automatic-Module-Name>${automatic.module.name}</Automatic-Module-Name>
                            </manifestEntries>
                        </archive>
                    </configuration>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-install-plugin</artifactId>
                    <version>${install-plugin.version}</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-deploy-plugin</artifactId>
                    <version>${deploy-plugin.version}</version>
                </plugin>
                <plugin>
                    <groupId>org.springframework.boot</groupId>
                    <artifactId>spring-boot-maven-plugin</artifactId>
                    <version>${spring-boot.version}</version>
                </plugin>
                <!-- Published modules install a POM without parent and dependencyManagement, only plain dependencies:
                     our pins (Netty, Boot, Cloud) are this build's business, and users' own BOMs decide for them. -->
                <plugin>
                    <groupId>org.codehaus.mojo</groupId>
                    <artifactId>flatten-maven-plugin</artifactId>
                    <version>${flatten-plugin.version}</version>
                    <configuration>
                        <flattenMode>oss</flattenMode>
                    </configuration>
                    <executions>
                        <execution>
                            <id>flatten</id>
                            <phase>process-resources</phase>
                            <goals>
                                <goal>flatten</goal>
                            </goals>
                        </execution>
                        <execution>
                            <id>flatten-clean</id>
                            <phase>clean</phase>
                            <goals>
                                <goal>clean</goal>
                            </goals>
                        </execution>
                    </executions>
                </plugin>
            </plugins>
        </pluginManagement>

        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-enforcer-plugin</artifactId>
                <version>${enforcer-plugin.version}</version>
                <executions>
                    <execution>
                        <id>tools</id>
                        <goals>
                            <goal>enforce</goal>
                        </goals>
                        <configuration>
                            <rules>
                                <requireJavaVersion>
                                    <version>[17,)</version>
                                </requireJavaVersion>
                                <requireMavenVersion>
                                    <version>[3.8,)</version>
                                </requireMavenVersion>
                                <dependencyConvergence/>
                            </rules>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <!-- Mend with `mvn spotless:apply`. -->
            <plugin>
                <groupId>com.diffplug.spotless</groupId>
                <artifactId>spotless-maven-plugin</artifactId>
                <version>${spotless-plugin.version}</version>
                <configuration>
                    <lineEndings>UNIX</lineEndings>
                    <java>
                        <googleJavaFormat>
                            <version>${google-java-format.version}</version>
                            <style>AOSP</style>
                            <reorderImports>true</reorderImports>
                        </googleJavaFormat>
                    </java>
                </configuration>
                <executions>
                    <execution>
                        <id>format</id>
                        <phase>process-sources</phase>
                        <goals>
                            <goal>check</goal>
                        </goals>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-failsafe-plugin</artifactId>
            </plugin>
            <!-- The parent is not deployed, because published POMs are flattened. -->
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-deploy-plugin</artifactId>
                <inherited>false</inherited>
                <configuration>
                    <skip>true</skip>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <!-- All modules that the demonstration does not need. -->
        <profile>
            <id>all</id>
            <activation>
                <property>
                    <name>!demo</name>
                </property>
            </activation>
            <modules>
                <module>gossip-discovery-spring-cloud-bus</module>
                <module>gossip-discovery-test</module>
                <module>gossip-discovery-cli</module>
                <module>testing/simulator</module>
                <module>testing/fuzzing</module>
                <module>testing/network-tests</module>
                <module>testing/integration-tests</module>
                <module>benchmarks/app</module>
                <module>benchmarks/runner</module>
            </modules>
        </profile>
        <!-- Starts the demonstration in sample-app: mvn -Ddemo -->
        <profile>
            <id>demo</id>
            <activation>
                <property>
                    <name>demo</name>
                </property>
            </activation>
            <properties>
                <maven.test.skip>true</maven.test.skip>
                <spotless.check.skip>true</spotless.check.skip>
            </properties>
            <build>
                <defaultGoal>verify</defaultGoal>
            </build>
        </profile>
        <!-- Writes docs/reference/simulation-report.md and runs nothing else, see CONTRIBUTING.md. -->
        <profile>
            <id>report</id>
            <properties>
                <test>SimulationReportTest#writeReport</test>
                <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
                <test.jvm>-Xmx6g -Dsim.report=true</test.jvm>
            </properties>
        </profile>
        <!-- Checks every null against the annotations of JSpecify, see CONTRIBUTING.md. -->
        <profile>
            <id>nullness</id>
            <properties>
                <spotless.check.skip>true</spotless.check.skip>
            </properties>
            <build>
                <!-- Has its own output directory, so that it does not replace the normal build. -->
                <directory>${project.basedir}/target/nullness</directory>
                <pluginManagement>
                    <plugins>
                        <plugin>
                            <groupId>org.apache.maven.plugins</groupId>
                            <artifactId>maven-compiler-plugin</artifactId>
                            <configuration>
                                <fork>true</fork>
                                <compilerArgs combine.children="append">
                                    <arg>-XDcompilePolicy=simple</arg>
                                    <arg>--should-stop=ifError=FLOW</arg>
                                    <arg>-Xplugin:ErrorProne -XepDisableAllChecks -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true</arg>
                                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
                                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
                                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
                                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
                                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
                                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
                                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
                                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
                                    <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
                                    <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
                                </compilerArgs>
                                <annotationProcessorPaths combine.children="append">
                                    <path>
                                        <groupId>com.google.errorprone</groupId>
                                        <artifactId>error_prone_core</artifactId>
                                        <version>${error-prone.version}</version>
                                    </path>
                                    <path>
                                        <groupId>com.uber.nullaway</groupId>
                                        <artifactId>nullaway</artifactId>
                                        <version>${nullaway.version}</version>
                                    </path>
                                </annotationProcessorPaths>
                            </configuration>
                        </plugin>
                    </plugins>
                </pluginManagement>
            </build>
        </profile>
        <!-- Tests in a browser, see CONTRIBUTING.md. Other builds do not download their libraries. -->
        <profile>
            <id>browser</id>
            <modules>
                <module>testing/browser-tests</module>
            </modules>
        </profile>
        <!-- What the benchmarks compare us with, see docs/reference/benchmarks.md. Other builds do not download it. -->
        <profile>
            <id>bench</id>
            <modules>
                <module>benchmarks/peers</module>
                <module>benchmarks/libraries</module>
            </modules>
        </profile>
        <!-- Newer compilers know warnings that JDK 17 cannot be asked about, so only the baseline fails on them. -->
        <profile>
            <id>newer-jdk</id>
            <activation>
                <jdk>[18,)</jdk>
            </activation>
            <properties>
                <warnings.fail>false</warnings.fail>
            </properties>
        </profile>
    </profiles>
</project>

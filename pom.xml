<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd"
         child.project.url.inherit.append.path="false">
    <modelVersion>4.0.0</modelVersion>

    <groupId>io.gossipdiscovery</groupId>
    <artifactId>gossip-discovery-parent</artifactId>
    <version>0.1.0</version>
    <packaging>pom</packaging>

    <name>gossip-discovery</name>
    <description>Service discovery for Spring Boot with no server to run: the applications find each other by gossip.</description>
    <url>${release.url}</url>

    <licenses>
        <license>
            <name>Apache-2.0</name>
            <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
        </license>
    </licenses>

    <developers>
        <developer>
            <name>${release.owner}</name>
            <email>${release.email}</email>
        </developer>
    </developers>

    <scm child.scm.connection.inherit.append.path="false" child.scm.developerConnection.inherit.append.path="false"
         child.scm.url.inherit.append.path="false">
        <connection>scm:git:${release.url}.git</connection>
        <developerConnection>scm:git:${release.url}.git</developerConnection>
        <url>${release.url}</url>
    </scm>

    <!-- The other modules are in the profile "all". -->
    <modules>
        <module>gossip-discovery-core</module>
        <module>gossip-discovery-spring-boot-starter</module>
        <module>sample-app</module>
    </modules>

    <properties>
        <!-- The web address of the Git repository, and who publishes it. A release needs all three, see RELEASING.md. -->
        <release.url/>
        <release.owner/>
        <release.email/>
        <!-- A release must keep the API of the latest earlier release whose version matches this pattern. -->
        <release.compatible-with>.*</release.compatible-with>
        <!-- A module is published only if it sets this to false. The parent is not, because published POMs are flattened. -->
        <maven.deploy.skip>true</maven.deploy.skip>

        <maven.compiler.release>17</maven.compiler.release>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
        <!-- Fixed, so that the same sources make the same bytes. -->
        <project.build.outputTimestamp>2026-12-28T04:35:43Z</project.build.outputTimestamp>
        <!-- Off under a JDK newer than the one we compile for: see the profile at the end. -->
        <warnings.fail>true</warnings.fail>
        <lint>all</lint>
        <!-- Only the profiles "javadoc" and "release" check and make the Javadoc. -->
        <maven.javadoc.skip>true</maven.javadoc.skip>
        <!-- Tests with @Tag("slow") run with ./dev slow. -Dtest.excluded= runs them together with the others. -->
        <test.excluded>slow</test.excluded>
        <!-- The tests on Spring Boot 3 run only with ./dev boot3. -->
        <boot3.skip>true</boot3.skip>
        <!-- The files below src that a module for Spring Boot 3 copies from its original. -->
        <boot3.included>**</boot3.included>
        <boot3.excluded/>
        <!-- Many tests cause errors on purpose, so their output goes to target/*-reports/CLASS-output.txt.
             -Dmaven.test.redirectTestOutputToFile=false prints it instead. -->
        <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
        <!-- Most tests are over before the second compiler pays off. The simulator turns it on again. -->
        <test.jit>-XX:TieredStopAtLevel=1</test.jit>
        <!-- The size of the metaspace saves the full collections that loading Spring's classes would cause.
             Without nodelay, the JDK's web server needs 40 ms for each call.
             slf4j-simple shows only warnings and errors. The last two options
             allow Netty's native code and Mockito's agent on newer JDKs. -->
        <test.jvm>
            ${test.jit} -XX:+UseSerialGC -Xmx1g -XX:MetaspaceSize=256m
            -Dsun.net.httpserver.nodelay=true -Dorg.slf4j.simpleLogger.defaultLogLevel=warn
            --enable-native-access=ALL-UNNAMED -XX:+EnableDynamicAgentLoading
        </test.jvm>

        <!-- What we build against. Kept here and never in what users inherit: see flatten-maven-plugin below. -->
        <spring-boot.version>4.2.0</spring-boot.version>
        <spring-cloud.version>2026.0.0</spring-cloud.version>
        <!-- The same for the modules for Spring Boot 3. -->
        <boot3.spring-boot.version>3.5.16</boot3.spring-boot.version>
        <boot3.spring-cloud.version>2025.0.0</boot3.spring-cloud.version>
        <!-- The same as in Spring Boot's BOM. Written here, because that of Spring Boot 4.0 lacks them. -->
        <grpc.version>1.84.1</grpc.version>
        <spring-grpc.version>1.1.2</spring-grpc.version>
        <jmh.version>1.37</jmh.version>
        <jfreechart.version>1.5.6</jfreechart.version>
        <batik.version>1.19</batik.version>
        <archunit.version>1.5.0</archunit.version>
        <dnsjava.version>3.7.1</dnsjava.version>
        <picocli.version>4.7.7</picocli.version>
        <!-- The last that runs on JDK 17. -->
        <error-prone.version>2.42.0</error-prone.version>
        <nullaway.version>0.12.12</nullaway.version>

        <!-- What we build with. -->
        <antrun-plugin.version>3.1.0</antrun-plugin.version>
        <build-helper-plugin.version>3.6.2</build-helper-plugin.version>
        <checkstyle-plugin.version>3.6.0</checkstyle-plugin.version>
        <!-- The last that runs on JDK 17. -->
        <checkstyle.version>12.3.1</checkstyle.version>
        <clean-plugin.version>3.5.0</clean-plugin.version>
        <compiler-plugin.version>3.15.0</compiler-plugin.version>
        <cyclonedx-plugin.version>2.9.3</cyclonedx-plugin.version>
        <deploy-plugin.version>3.1.4</deploy-plugin.version>
        <enforcer-plugin.version>3.6.3</enforcer-plugin.version>
        <exec-plugin.version>3.5.1</exec-plugin.version>
        <!-- 1.9.0 needs Maven 3.9. -->
        <flatten-plugin.version>1.8.0</flatten-plugin.version>
        <gmavenplus-plugin.version>4.2.1</gmavenplus-plugin.version>
        <gpg-plugin.version>3.2.8</gpg-plugin.version>
        <groovy.version>4.0.32</groovy.version>
        <install-plugin.version>3.1.4</install-plugin.version>
        <japicmp-plugin.version>0.26.5</japicmp-plugin.version>
        <jar-plugin.version>3.5.1</jar-plugin.version>
        <javadoc-plugin.version>3.12.0</javadoc-plugin.version>
        <resources-plugin.version>3.5.0</resources-plugin.version>
        <shade-plugin.version>3.6.2</shade-plugin.version>
        <source-plugin.version>3.4.0</source-plugin.version>
        <!-- 3.10 and later refuse the formatter below under JDK 25. -->
        <spotless-plugin.version>3.9.0</spotless-plugin.version>
        <surefire.version>3.5.6</surefire.version>
        <versions-plugin.version>2.18.0</versions-plugin.version>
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
                <artifactId>gossip-discovery-bridge</artifactId>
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
                <artifactId>gossip-discovery-spring-boot3-starter</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.gossipdiscovery</groupId>
                <artifactId>gossip-discovery-spring-cloud-bus</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.gossipdiscovery</groupId>
                <artifactId>gossip-discovery-spring-boot3-cloud-bus</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.gossipdiscovery</groupId>
                <artifactId>gossip-discovery-migration</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.gossipdiscovery</groupId>
                <artifactId>gossip-discovery-verified-names</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.gossipdiscovery</groupId>
                <artifactId>gossip-discovery-spring-boot-admin</artifactId>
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
        <resources>
            <resource>
                <directory>src/main/resources</directory>
            </resource>
            <!-- Puts our license into each jar, see maven-resources-plugin below. -->
            <resource>
                <directory>${project.build.directory}/license</directory>
            </resource>
        </resources>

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
                        <excludedGroups>${test.excluded}</excludedGroups>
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
                <plugin>
                    <groupId>org.codehaus.mojo</groupId>
                    <artifactId>versions-maven-plugin</artifactId>
                    <version>${versions-plugin.version}</version>
                    <configuration>
                        <generateBackupPoms>false</generateBackupPoms>
                    </configuration>
                </plugin>
                <!-- The next two plugins build a module for Spring Boot 3 from the sources of the module ${boot3.original}.
                     A file in the module's own src replaces the original with the same path. See CONTRIBUTING.md. -->
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-antrun-plugin</artifactId>
                    <version>${antrun-plugin.version}</version>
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
                <!-- Fails if a package, type or member of the API has no comment. Javadoc's own check for this
                     would also demand a tag for each parameter and result. -->
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-checkstyle-plugin</artifactId>
                    <version>${checkstyle-plugin.version}</version>
                    <dependencies>
                        <dependency>
                            <groupId>com.puppycrawl.tools</groupId>
                            <artifactId>checkstyle</artifactId>
                            <version>${checkstyle.version}</version>
                        </dependency>
                    </dependencies>
                    <executions>
                        <execution>
                            <id>api-comments</id>
                            <phase>prepare-package</phase>
                            <goals>
                                <goal>check</goal>
                            </goals>
                            <configuration>
                                <skip>${maven.javadoc.skip}</skip>
                                <excludes>**/internal/**</excludes>
                                <includeResources>false</includeResources>
                                <includeTestResources>false</includeTestResources>
                                <checkstyleRules>
                                    <module name="Checker">
                                        <module name="TreeWalker">
                                            <module name="MissingJavadocPackage"/>
                                            <module name="MissingJavadocType">
                                                <property name="scope" value="protected"/>
                                            </module>
                                            <module name="MissingJavadocMethod">
                                                <property name="scope" value="protected"/>
                                            </module>
                                            <module name="JavadocVariable">
                                                <property name="accessModifiers" value="public,protected"/>
                                            </module>
                                        </module>
                                    </module>
                                </checkstyleRules>
                            </configuration>
                        </execution>
                    </executions>
                </plugin>
                <!-- Makes the Javadoc of the API, without network access. Fails on a broken link or bad HTML. -->
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-javadoc-plugin</artifactId>
                    <version>${javadoc-plugin.version}</version>
                    <configuration>
                        <sourceFileExcludes>
                            <exclude>**/internal/**</exclude>
                        </sourceFileExcludes>
                        <!-- Lets Javadoc resolve the imports of internal types. -->
                        <additionalDependencies>
                            <dependency>
                                <groupId>${project.groupId}</groupId>
                                <artifactId>${project.artifactId}</artifactId>
                                <version>${project.version}</version>
                            </dependency>
                        </additionalDependencies>
                        <doclint>all,-missing</doclint>
                        <failOnWarnings>${warnings.fail}</failOnWarnings>
                        <detectJavaApiLink>false</detectJavaApiLink>
                        <!-- We have no module-info.java. -->
                        <legacyMode>true</legacyMode>
                        <locale>en</locale>
                        <bottom>Apache License 2.0</bottom>
                        <quiet>true</quiet>
                        <additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption>
                    </configuration>
                    <executions>
                        <execution>
                            <id>api-javadoc</id>
                            <goals>
                                <goal>jar</goal>
                            </goals>
                        </execution>
                    </executions>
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
            <!-- Fix violations with ./dev format. -->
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
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-resources-plugin</artifactId>
                <executions>
                    <execution>
                        <id>license</id>
                        <phase>generate-resources</phase>
                        <goals>
                            <goal>copy-resources</goal>
                        </goals>
                        <configuration>
                            <outputDirectory>${project.build.directory}/license/META-INF</outputDirectory>
                            <resources>
                                <resource>
                                    <directory>${maven.multiModuleProjectDirectory}</directory>
                                    <includes>
                                        <include>LICENSE</include>
                                    </includes>
                                </resource>
                            </resources>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <!-- The further modules of `mvn verify`. The demonstration does not need them. -->
        <profile>
            <id>all</id>
            <activation>
                <property>
                    <name>!demo</name>
                </property>
            </activation>
            <modules>
                <module>extensions/bom</module>
                <module>extensions/spring-cloud-bus</module>
                <module>extensions/grpc</module>
                <module>extensions/migration</module>
                <module>extensions/verified-names</module>
                <module>extensions/spring-boot-admin</module>
                <module>extensions/test</module>
                <module>extensions/bridge</module>
                <module>extensions/cli</module>
                <module>testing/simulator</module>
                <module>testing/fuzzing</module>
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
                <test>SimulationReportTest</test>
                <test.excluded/>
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
        <!-- Runs only the tests that `mvn verify` leaves out: ./dev slow -->
        <profile>
            <id>slow</id>
            <properties>
                <groups>slow</groups>
                <test.excluded/>
            </properties>
        </profile>
        <!-- Checks and makes the Javadoc of the API: ./dev javadoc -->
        <profile>
            <id>javadoc</id>
            <properties>
                <maven.javadoc.skip>false</maven.javadoc.skip>
            </properties>
        </profile>
        <!-- The starter together with other Spring projects: ./dev integration -->
        <profile>
            <id>integration</id>
            <modules>
                <module>testing/integration-tests</module>
            </modules>
        </profile>
        <!-- Real processes with real network faults: ./dev network -->
        <profile>
            <id>network</id>
            <modules>
                <module>testing/network-tests</module>
            </modules>
        </profile>
        <!-- The commands of the guides, in network namespaces: ./dev guides -->
        <profile>
            <id>guide</id>
            <modules>
                <module>testing/network-tests</module>
                <module>testing/guide-tests</module>
            </modules>
        </profile>
        <!-- The files in docs/deploy on a real Kubernetes and with Compose: ./dev kubernetes, ./dev compose -->
        <profile>
            <id>platform</id>
            <modules>
                <module>testing/network-tests</module>
                <module>testing/platform-tests</module>
            </modules>
        </profile>
        <!-- Builds the artifacts for Spring Boot 3, for example with: mvn install -DskipTests -Pboot3 -->
        <profile>
            <id>boot3</id>
            <modules>
                <module>extensions/spring-boot3-starter</module>
                <module>extensions/spring-boot3-cloud-bus</module>
            </modules>
        </profile>
        <!-- Runs the tests on Spring Boot 3. Needs the profile "boot3": ./dev boot3 -->
        <profile>
            <id>boot3-tests</id>
            <modules>
                <module>testing/boot3-tests</module>
            </modules>
            <properties>
                <boot3.skip>false</boot3.skip>
            </properties>
        </profile>
        <!-- Tests in a browser, see CONTRIBUTING.md. Other builds do not download their libraries. -->
        <profile>
            <id>browser</id>
            <modules>
                <module>testing/browser-tests</module>
            </modules>
        </profile>
        <!-- Tests beside real Eureka, Consul and Config servers: ./dev registry -->
        <profile>
            <id>registry</id>
            <modules>
                <module>testing/registry-tests</module>
            </modules>
        </profile>
        <!-- Compiles our own benchmarks, and does not run them. -->
        <profile>
            <id>bench-compile</id>
            <modules>
                <module>testing/network-tests</module>
                <module>benchmarks/app</module>
                <module>benchmarks/runner</module>
            </modules>
        </profile>
        <!-- Runs the benchmarks, see docs/reference/benchmarks.md. Other builds do not download what they compare us with. -->
        <profile>
            <id>bench</id>
            <modules>
                <module>testing/network-tests</module>
                <module>benchmarks/app</module>
                <module>benchmarks/runner</module>
                <module>benchmarks/peers</module>
                <module>benchmarks/libraries</module>
            </modules>
        </profile>
        <!-- Tests a release, and the example of the README: ./dev publishing -->
        <profile>
            <id>publishing</id>
            <modules>
                <module>testing/publishing-tests</module>
            </modules>
        </profile>
        <!-- `mvn -Prelease deploy` writes what Maven Central asks for to target/release. It uploads nothing, see RELEASING.md. -->
        <profile>
            <id>release</id>
            <modules>
                <module>extensions/spring-boot3-starter</module>
                <module>extensions/spring-boot3-cloud-bus</module>
            </modules>
            <properties>
                <maven.javadoc.skip>false</maven.javadoc.skip>
                <altDeploymentRepository>release::file:${maven.multiModuleProjectDirectory}/target/release</altDeploymentRepository>
                <deployAtEnd>true</deployAtEnd>
                <maven.install.skip>true</maven.install.skip>
                <cyclonedx.skip>${maven.deploy.skip}</cyclonedx.skip>
                <gpg.skip>${maven.deploy.skip}</gpg.skip>
                <japicmp.skip>${maven.deploy.skip}</japicmp.skip>
                <maven.source.skip>${maven.deploy.skip}</maven.source.skip>
            </properties>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-enforcer-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>owner</id>
                                <goals>
                                    <goal>enforce</goal>
                                </goals>
                                <configuration>
                                    <rules>
                                        <requireProperty>
                                            <property>release.url</property>
                                            <regex>https://\S+[^/\s]</regex>
                                            <regexMessage>A release needs the web address of the Git repository, such as https://HOST/OWNER/NAME. Set the property release.url, see RELEASING.md.</regexMessage>
                                        </requireProperty>
                                        <requireProperty>
                                            <property>release.owner</property>
                                            <regex>\S.*</regex>
                                            <regexMessage>A release needs the name of the owner. Set the property release.owner, see RELEASING.md.</regexMessage>
                                        </requireProperty>
                                        <requireProperty>
                                            <property>release.email</property>
                                            <regex>\S+@\S+</regex>
                                            <regexMessage>A release needs the email address of the owner. Set the property release.email, see RELEASING.md.</regexMessage>
                                        </requireProperty>
                                    </rules>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-resources-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>license-for-javadoc</id>
                                <phase>prepare-package</phase>
                                <goals>
                                    <goal>copy-resources</goal>
                                </goals>
                                <configuration>
                                    <outputDirectory>${project.build.directory}/reports/apidocs/META-INF</outputDirectory>
                                    <resources>
                                        <resource>
                                            <directory>${maven.multiModuleProjectDirectory}</directory>
                                            <includes>
                                                <include>LICENSE</include>
                                            </includes>
                                        </resource>
                                    </resources>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-source-plugin</artifactId>
                        <version>${source-plugin.version}</version>
                        <executions>
                            <execution>
                                <goals>
                                    <goal>jar-no-fork</goal>
                                </goals>
                            </execution>
                        </executions>
                    </plugin>
                    <!-- The software bill of materials (SBOM) of each jar. -->
                    <plugin>
                        <groupId>org.cyclonedx</groupId>
                        <artifactId>cyclonedx-maven-plugin</artifactId>
                        <version>${cyclonedx-plugin.version}</version>
                        <configuration>
                            <outputFormat>json</outputFormat>
                        </configuration>
                        <executions>
                            <execution>
                                <goals>
                                    <goal>makeBom</goal>
                                </goals>
                            </execution>
                        </executions>
                    </plugin>
                    <!-- Adds the libraries inside the jar to the SBOM, before it is signed. -->
                    <plugin>
                        <groupId>org.codehaus.gmavenplus</groupId>
                        <artifactId>gmavenplus-plugin</artifactId>
                        <version>${gmavenplus-plugin.version}</version>
                        <dependencies>
                            <dependency>
                                <groupId>org.apache.groovy</groupId>
                                <artifactId>groovy-json</artifactId>
                                <version>${groovy.version}</version>
                            </dependency>
                            <dependency>
                                <groupId>org.apache.groovy</groupId>
                                <artifactId>groovy-ant</artifactId>
                                <version>${groovy.version}</version>
                            </dependency>
                        </dependencies>
                        <executions>
                            <execution>
                                <phase>verify</phase>
                                <goals>
                                    <goal>execute</goal>
                                </goals>
                                <configuration>
                                    <skipScriptExecution>${cyclonedx.skip}</skipScriptExecution>
                                    <includeClasspath>PLUGIN_ONLY</includeClasspath>
                                    <scripts>
                                        <script>${maven.multiModuleProjectDirectory}/.mvn/complete-sbom.groovy</script>
                                    </scripts>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                    <!-- Fails if the API breaks that of the previous release. Does nothing if there is none. -->
                    <plugin>
                        <groupId>com.github.siom79.japicmp</groupId>
                        <artifactId>japicmp-maven-plugin</artifactId>
                        <version>${japicmp-plugin.version}</version>
                        <configuration>
                            <parameter>
                                <oldVersionPattern>${release.compatible-with}</oldVersionPattern>
                                <ignoreMissingOldVersion>true</ignoreMissingOldVersion>
                                <excludes>
                                    <exclude>*.internal</exclude>
                                    <exclude>@io.gossipdiscovery.annotation.UnstableApi</exclude>
                                </excludes>
                                <postAnalysisScript>${maven.multiModuleProjectDirectory}/.mvn/allowed-api-changes.groovy</postAnalysisScript>
                                <breakBuildOnBinaryIncompatibleModifications>true</breakBuildOnBinaryIncompatibleModifications>
                                <breakBuildOnSourceIncompatibleModifications>true</breakBuildOnSourceIncompatibleModifications>
                                <onlyModified>true</onlyModified>
                            </parameter>
                        </configuration>
                        <executions>
                            <execution>
                                <goals>
                                    <goal>cmp</goal>
                                </goals>
                            </execution>
                        </executions>
                    </plugin>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-gpg-plugin</artifactId>
                        <version>${gpg-plugin.version}</version>
                        <executions>
                            <execution>
                                <goals>
                                    <goal>sign</goal>
                                </goals>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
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

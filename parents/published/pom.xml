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

    <artifactId>published-parent</artifactId>
    <packaging>pom</packaging>

    <name>published-parent</name>
    <description>What the published modules share: the license, a flattened POM, Javadoc and the release.</description>

    <properties>
        <!-- A release must keep the API of the latest earlier release whose version matches this pattern. -->
        <release.compatible-with>.*</release.compatible-with>
        <!-- Only the profiles "javadoc" and "release" check and make the Javadoc. -->
        <maven.javadoc.skip>true</maven.javadoc.skip>

        <build-helper-plugin.version>3.6.2</build-helper-plugin.version>
        <checkstyle-plugin.version>3.6.0</checkstyle-plugin.version>
        <!-- The last that runs on JDK 17. -->
        <checkstyle.version>12.3.1</checkstyle.version>
        <cyclonedx-plugin.version>2.9.3</cyclonedx-plugin.version>
        <!-- 1.9.0 needs Maven 3.9. -->
        <flatten-plugin.version>1.8.0</flatten-plugin.version>
        <gmavenplus-plugin.version>4.2.1</gmavenplus-plugin.version>
        <gpg-plugin.version>3.2.8</gpg-plugin.version>
        <groovy.version>4.0.32</groovy.version>
        <japicmp-plugin.version>0.26.5</japicmp-plugin.version>
        <javadoc-plugin.version>3.12.0</javadoc-plugin.version>
        <shade-plugin.version>3.6.2</shade-plugin.version>
        <source-plugin.version>3.4.0</source-plugin.version>

        <!-- The directory that holds the scripts of the cluster page. Only the starters have one. -->
        <js.directory>${project.basedir}/src/main/js</js.directory>
        <antrun-plugin.version>3.1.0</antrun-plugin.version>
        <!-- The last that runs on JDK 17. -->
        <closure-compiler.version>v20240317</closure-compiler.version>
    </properties>

    <build>
        <resources>
            <resource>
                <directory>src/main/resources</directory>
            </resource>
            <!-- Puts our license into each jar, see maven-resources-plugin below. -->
            <resource>
                <directory>${project.build.directory}/license</directory>
            </resource>
            <!-- The bundled scripts of the cluster page, see maven-antrun-plugin below. -->
            <resource>
                <directory>${project.build.directory}/generated-resources/js</directory>
            </resource>
        </resources>

        <pluginManagement>
            <plugins>
                <!-- Bundles the modules of the cluster page with Closure Compiler, unless the bundle is up to date.
                     Both starters bind this execution to a phase. -->
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-antrun-plugin</artifactId>
                    <version>${antrun-plugin.version}</version>
                    <dependencies>
                        <dependency>
                            <groupId>com.google.javascript</groupId>
                            <artifactId>closure-compiler</artifactId>
                            <version>${closure-compiler.version}</version>
                        </dependency>
                    </dependencies>
                    <executions>
                        <execution>
                            <id>bundle-page</id>
                            <goals>
                                <goal>run</goal>
                            </goals>
                            <configuration>
                                <target xmlns:unless="ant:unless">
                                    <property name="page.scripts" location="${js.directory}/page"/>
                                    <property name="page.bundle" location="${project.build.directory}/generated-resources/js/io/gossipdiscovery/spring/internal/actuator/page/bundle.js"/>
                                    <uptodate property="page.unchanged" targetfile="${page.bundle}">
                                        <srcresources>
                                            <fileset dir="${page.scripts}"/>
                                            <dirset dir="${page.scripts}"/>
                                            <fileset dir="${maven.multiModuleProjectDirectory}" includes="parents/*/pom.xml"/>
                                        </srcresources>
                                    </uptodate>
                                    <!-- Relative names keep the location of the checkout out of the bundle. -->
                                    <pathconvert property="page.files" pathsep=" " dirsep="/">
                                        <fileset dir="${page.scripts}" includes="**/*.js"/>
                                        <map from="${page.scripts}${file.separator}" to=""/>
                                    </pathconvert>
                                    <java classname="com.google.javascript.jscomp.CommandLineRunner" classpathref="maven.plugin.classpath"
                                          dir="${page.scripts}" fork="true" failonerror="true" unless:set="page.unchanged">
                                        <jvmarg line="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Duser.language=en"/>
                                        <arg line="--entry_point=main.js --dependency_mode=PRUNE --chunk_output_type=ES_MODULES --charset=UTF-8"/>
                                        <arg line="--language_in=ECMASCRIPT_NEXT --language_out=NO_TRANSPILE --rewrite_polyfills=false"/>
                                        <!-- Keeps the bundle readable in a browser's debugger. -->
                                        <arg line="--renaming=false --formatting=PRETTY_PRINT"/>
                                        <!-- The types in the comments are TypeScript's, so Closure Compiler would warn about them. -->
                                        <arg value="--warning_level=QUIET"/>
                                        <arg value="--js_output_file=${page.bundle}"/>
                                        <arg line="${page.files}"/>
                                    </java>
                                </target>
                            </configuration>
                        </execution>
                    </executions>
                </plugin>
            </plugins>
        </pluginManagement>

        <plugins>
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
        <!-- Checks and makes the Javadoc of the API: mvn package -Pjavadoc -DskipTests -->
        <profile>
            <id>javadoc</id>
            <properties>
                <maven.javadoc.skip>false</maven.javadoc.skip>
            </properties>
        </profile>
        <!-- `mvn -Prelease deploy` writes what Maven Central asks for to target/release. It uploads nothing, see RELEASING.md. -->
        <profile>
            <id>release</id>
            <properties>
                <maven.javadoc.skip>false</maven.javadoc.skip>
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
                    <!-- Puts the modules of the cluster page into the jar of sources. -->
                    <plugin>
                        <groupId>org.codehaus.mojo</groupId>
                        <artifactId>build-helper-maven-plugin</artifactId>
                        <version>${build-helper-plugin.version}</version>
                        <executions>
                            <execution>
                                <id>js-sources</id>
                                <phase>prepare-package</phase>
                                <goals>
                                    <goal>add-source</goal>
                                </goals>
                                <configuration>
                                    <sources>${js.directory}</sources>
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
        <!-- With -Prelease, compares the API with the jars in this folder instead of those in Maven Central: .ci/run upgrade -->
        <profile>
            <id>earlier-jars</id>
            <activation>
                <property>
                    <name>release.earlier-jars</name>
                </property>
            </activation>
            <build>
                <pluginManagement>
                    <plugins>
                        <plugin>
                            <groupId>com.github.siom79.japicmp</groupId>
                            <artifactId>japicmp-maven-plugin</artifactId>
                            <configuration>
                                <oldVersion>
                                    <file>
                                        <path>${release.earlier-jars}/${project.artifactId}.jar</path>
                                    </file>
                                </oldVersion>
                            </configuration>
                        </plugin>
                    </plugins>
                </pluginManagement>
            </build>
        </profile>
        <!--
            With -Prelease, also stages these files at Maven Central, unless -DskipUpload is given.
            The plugin needs Maven 3.9.2, and a single thread, because it uploads when it reaches the last module.
        -->
        <profile>
            <id>central</id>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.sonatype.central</groupId>
                        <artifactId>central-publishing-maven-plugin</artifactId>
                        <version>${central-plugin.version}</version>
                        <configuration>
                            <deploymentName>gossip-discovery ${project.version}</deploymentName>
                            <skipPublishing>${maven.deploy.skip}</skipPublishing>
                            <forcedOutputDirectory>${maven.multiModuleProjectDirectory}/target</forcedOutputDirectory>
                        </configuration>
                        <executions>
                            <execution>
                                <goals>
                                    <goal>publish</goal>
                                </goals>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
    </profiles>
</project>

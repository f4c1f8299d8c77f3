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

    <artifactId>integration-tests</artifactId>

    <name>integration-tests</name>
    <description>Tests the starter together with Gateway, HTTP interface clients, Eureka, Spring Cloud Bus, Spring Boot Admin and Devtools.</description>

    <properties>
        <maven.install.skip>true</maven.install.skip>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>gossip-discovery-spring-boot-starter</artifactId>
            <scope>test</scope>
        </dependency>
        <!-- Applications leaves it out unless a test asks for it. -->
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>gossip-discovery-calls</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>gossip-discovery-spring-cloud-bus</artifactId>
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
            <groupId>io.gossipdiscovery</groupId>
            <artifactId>processes</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.github.ben-manes.caffeine</groupId>
            <artifactId>caffeine</artifactId>
            <scope>test</scope>
        </dependency>
        <!-- The recipe for caches runs with real transactions. -->
        <dependency>
            <groupId>org.springframework</groupId>
            <artifactId>spring-jdbc</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.h2database</groupId>
            <artifactId>h2</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-test</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-webmvc</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-restclient</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-webclient</artifactId>
            <scope>test</scope>
        </dependency>
        <!-- Ignores applications that tests start. DevtoolsTest starts one in a process of its own. -->
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-devtools</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework.cloud</groupId>
            <artifactId>spring-cloud-starter-gateway-server-webflux</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework.cloud</groupId>
            <artifactId>spring-cloud-starter-gateway-server-webmvc</artifactId>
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
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.apache.httpcomponents.core5</groupId>
            <artifactId>httpcore5-reactive</artifactId>
            <scope>test</scope>
        </dependency>
        <!-- Applications.DEFAULTS switches it off. -->
        <dependency>
            <groupId>org.springframework.retry</groupId>
            <artifactId>spring-retry</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.micrometer</groupId>
            <artifactId>micrometer-registry-prometheus</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>de.codecentric</groupId>
            <artifactId>spring-boot-admin-starter-server</artifactId>
            <version>4.1.2</version>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-surefire-plugin</artifactId>
                <configuration>
                    <skipTests>${suite.skipTests}</skipTests>
                    <forkCount>2</forkCount>
                    <systemPropertyVariables>
                        <!-- No name server is asked, also not for the names that must be unknown. -->
                        <jdk.net.hosts.file>${project.basedir}/src/test/resources/hosts</jdk.net.hosts.file>
                        <!-- Otherwise, a client computes a second key for each TLS handshake. -->
                        <jdk.tls.namedGroups>x25519</jdk.tls.namedGroups>
                    </systemPropertyVariables>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <!-- Runs the tests, even with -DskipTests: ./dev integration -->
        <profile>
            <id>integration</id>
            <properties>
                <suite.skipTests>false</suite.skipTests>
                <!-- This suite also runs the slow tests. Their tag matters only to ./dev boot3. -->
                <excludedGroups>release</excludedGroups>
            </properties>
        </profile>
    </profiles>
</project>

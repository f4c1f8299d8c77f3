<?xml version="1.0" encoding="UTF-8"?>
<!-- Only warnings, also if a test creates an application context without Spring Boot. -->
<configuration>
    <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
            <pattern>%d{HH:mm:ss.SSS} [%thread] %-5level %logger{36} - %msg%n</pattern>
        </encoder>
    </appender>
    <!-- Warns about optional libraries of Spring Cloud that are missing. -->
    <logger name="org.springframework.core.annotation.MergedAnnotation" level="error"/>
    <!-- The root level that an application sets stays in the JVM, and must not hide the warnings that a later test expects. -->
    <logger name="io.gossipdiscovery" level="warn"/>
    <root level="warn">
        <appender-ref ref="console"/>
    </root>
</configuration>

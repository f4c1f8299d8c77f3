<?xml version="1.0" encoding="UTF-8"?>
<!-- Quiet, also where a test makes an application context without Boot's own set-up of logging. -->
<configuration>
    <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
            <pattern>%d{HH:mm:ss.SSS} [%thread] %-5level %logger{36} - %msg%n</pattern>
        </encoder>
    </appender>
    <!-- Says that a library of Spring Cloud's is not there, where a test names all its configurations. -->
    <logger name="org.springframework.core.annotation.MergedAnnotation" level="error"/>
    <!-- The root level that an application sets stays in the JVM, and must not hide the warnings that a later test expects. -->
    <logger name="io.gossipdiscovery" level="warn"/>
    <root level="warn">
        <appender-ref ref="console"/>
    </root>
</configuration>

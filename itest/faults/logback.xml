<?xml version="1.0" encoding="UTF-8"?>
<!-- The log of the harness and its Java clients. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="FILE" class="ch.qos.logback.core.FileAppender">
    <file>${gregor.faults.directory}/harness.log</file>
    <encoder>
      <pattern>[%d{'yyyy-MM-dd HH:mm:ss,SSS'}] %p [%t] %m \(%c{0}\)%n</pattern>
    </encoder>
  </appender>
  <logger name="io.gregor.itest" level="INFO"/>
  <root level="${FAULTS_LOG_LEVEL:-WARN}">
    <appender-ref ref="FILE"/>
  </root>
</configuration>

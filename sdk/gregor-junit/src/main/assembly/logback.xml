<?xml version="1.0" encoding="UTF-8"?>
<!-- A test's node writes one file and never rolls it, which also shortens its start. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="SERVER" class="ch.qos.logback.core.FileAppender">
    <file>${gregor.logs}/server.log</file>
    <encoder>
      <pattern>[%d{'yyyy-MM-dd HH:mm:ss,SSS'}] %p [%t] %m \(%c\)%n</pattern>
    </encoder>
  </appender>
  <logger name="kafka.request.logger" level="WARN"/>
  <logger name="gregor.audit" level="WARN"/>
  <logger name="gregor.replica.fetcher.connection" level="ERROR"/>
  <root level="INFO">
    <appender-ref ref="SERVER"/>
  </root>
</configuration>

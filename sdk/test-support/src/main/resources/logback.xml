<?xml version="1.0" encoding="UTF-8"?>
<!-- Shows the node's warnings and errors. A logback-test.xml in the project overrides this file. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>[%d{'HH:mm:ss,SSS'}] %p %m \(%c\)%n%ex{short}</pattern>
    </encoder>
  </appender>
  <root level="WARN">
    <appender-ref ref="CONSOLE"/>
  </root>
</configuration>

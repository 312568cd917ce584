<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.gregor</groupId>
    <artifactId>gregor</artifactId>
    <version>0.3.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>model-checks</artifactId>
  <description>Runs the concurrent classes in many interleavings, in a JVM of its own because Lincheck rewrites classes.</description>

  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.gregor</groupId>
      <artifactId>engine</artifactId>
    </dependency>
    <dependency>
      <groupId>io.gregor</groupId>
      <artifactId>api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.gregor</groupId>
      <artifactId>internal-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.gregor</groupId>
      <artifactId>shared</artifactId>
    </dependency>
    <dependency>
      <groupId>io.gregor</groupId>
      <artifactId>testing</artifactId>
    </dependency>
    <dependency>
      <groupId>io.gregor</groupId>
      <artifactId>transport</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.gregor</groupId>
      <artifactId>dispatch</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.gregor</groupId>
      <artifactId>replication</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.osgi</groupId>
      <artifactId>osgi.core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <version>${slf4j.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- The versions of Lincheck's dependencies do not converge. AssertJ brings byte-buddy. -->
    <dependency>
      <groupId>org.jetbrains.lincheck</groupId>
      <artifactId>lincheck</artifactId>
      <version>${lincheck.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>org.jetbrains.kotlin</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.jetbrains</groupId>
          <artifactId>annotations</artifactId>
        </exclusion>
        <exclusion>
          <groupId>net.bytebuddy</groupId>
          <artifactId>byte-buddy</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.java-websocket</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.jetbrains.kotlin</groupId>
      <artifactId>kotlin-reflect</artifactId>
      <version>${kotlin.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Only one thread runs at a time. With one processor, the others park instead of spinning.
               Lincheck reads the objects behind static fields, such as a comparator. -->
          <argLine>${argLine} -XX:ActiveProcessorCount=1 -XX:+EnableDynamicAgentLoading -Djdk.attach.allowAttachSelf=true -Dsun.tools.attach.attachTimeout=600000 --add-opens=java.base/java.util=ALL-UNNAMED</argLine>
          <systemPropertyVariables>
            <lincheck.logLevel>ERROR</lincheck.logLevel>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>

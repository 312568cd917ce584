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
  <artifactId>benchmarks</artifactId>
  <description>What single steps and whole clusters cost. Compiled by the build, run by hand.</description>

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
      <artifactId>dispatch</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.gregor</groupId>
      <artifactId>testkit</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.osgi</groupId>
      <artifactId>osgi.core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
      <version>${jmh.version}</version>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <version>${awaitility.version}</version>
      <scope>compile</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- Fewer warnings, since most of what is compiled here is generated -->
          <compilerArgs combine.self="override">
            <arg>-Xlint:all,-processing,-classfile,-serial,-cast,-rawtypes</arg>
            <arg>-Werror</arg>
          </compilerArgs>
          <annotationProcessorPaths>
            <path>
              <groupId>org.openjdk.jmh</groupId>
              <artifactId>jmh-generator-annprocess</artifactId>
              <version>${jmh.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-checkstyle-plugin</artifactId>
        <configuration>
          <excludes>**/jmh_generated/**</excludes>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>

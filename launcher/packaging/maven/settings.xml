<?xml version="1.0" encoding="UTF-8"?>
<!-- Lets Maven find Gregor. Copy this file to ~/.m2/settings.xml, or add its entries to the one that you have.
     If this folder is not ~/gregor-maven, change both URLs. -->
<settings xmlns="http://maven.apache.org/SETTINGS/1.0.0">
  <profiles>
    <profile>
      <id>gregor</id>
      <repositories>
        <repository>
          <id>gregor</id>
          <url>file://${user.home}/gregor-maven/repository</url>
        </repository>
      </repositories>
    </profile>
  </profiles>
  <activeProfiles>
    <activeProfile>gregor</activeProfile>
  </activeProfiles>
  <!-- Without this, a company's mirror of * would be asked for Gregor too. -->
  <mirrors>
    <mirror>
      <id>gregor</id>
      <mirrorOf>gregor</mirrorOf>
      <url>file://${user.home}/gregor-maven/repository</url>
    </mirror>
  </mirrors>
</settings>

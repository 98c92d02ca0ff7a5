<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.covey</groupId><artifactId>covey</artifactId><version>0.3.0-SNAPSHOT</version></parent>
  <artifactId>covey-importer</artifactId>
  <description>Imports users and inbounds from other VPN panels, through the public API.</description>

  <dependencies>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-model</artifactId></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-pki</artifactId></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-cli</artifactId></dependency>
    <!-- Without the native libraries of other systems. -->
    <dependency><groupId>org.xerial</groupId><artifactId>sqlite-jdbc</artifactId><version>${sqlite-jdbc.version}</version><classifier>without-natives</classifier></dependency>
    <dependency><groupId>org.xerial</groupId><artifactId>sqlite-jdbc</artifactId><version>${sqlite-jdbc.version}</version><classifier>natives-linux</classifier></dependency>
    <!-- The tests import into the in-memory API. -->
    <dependency><groupId>dev.covey</groupId><artifactId>covey-master</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-master</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-runtime</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>

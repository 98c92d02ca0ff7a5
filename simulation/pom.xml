<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.covey</groupId><artifactId>covey</artifactId><version>0.3.0-SNAPSHOT</version></parent>
  <artifactId>covey-simulation</artifactId>
  <description>A whole cluster in one thread under virtual time; test code only.</description>

  <dependencies>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-master</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-master</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-agent</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-runtime</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.covey</groupId><artifactId>covey</artifactId><version>0.3.0-SNAPSHOT</version></parent>
  <artifactId>covey-model</artifactId>
  <description>The nouns of a cluster and what a refusal says of them.</description>

  <properties>
    <maven.compiler.proc>full</maven.compiler.proc>
  </properties>
  <dependencies>
    <dependency><groupId>io.soabase.record-builder</groupId><artifactId>record-builder-core</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId></dependency>
  </dependencies>
</project>

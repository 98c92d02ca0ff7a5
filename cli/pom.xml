<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.covey</groupId><artifactId>covey</artifactId><version>0.1.0</version></parent>
  <artifactId>covey-cli</artifactId>
  <description>The command line.</description>

  <dependencies>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-model</artifactId></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-pki</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.apache.httpcomponents.core5</groupId><artifactId>httpcore5</artifactId></dependency>
    <dependency><groupId>io.nayuki</groupId><artifactId>qrcodegen</artifactId></dependency>
    <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId></dependency>
  </dependencies>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.covey</groupId><artifactId>covey</artifactId><version>0.3.0-SNAPSHOT</version></parent>
  <artifactId>covey-cli</artifactId>
  <description>The command line.</description>

  <dependencies>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-model</artifactId></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-compose</artifactId></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-pki</artifactId></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-runtime</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.apache.httpcomponents.core5</groupId><artifactId>httpcore5</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId></dependency>
    <dependency><groupId>io.nayuki</groupId><artifactId>qrcodegen</artifactId></dependency>
    <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Generates the package dev.covey.cli.api from the API's contract (decision 94). -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>api-views</id>
            <phase>generate-sources</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-XX:+UseSerialGC</argument>
                <argument>-classpath</argument>
                <classpath/>
                <argument>${project.basedir}/../tools/ApiViews.java</argument>
                <argument>${project.basedir}/../docs/openapi.json</argument>
                <argument>${project.build.directory}/generated-sources/api</argument>
              </arguments>
              <sourceRoot>${project.build.directory}/generated-sources/api</sourceRoot>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

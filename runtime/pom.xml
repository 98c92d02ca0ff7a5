<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.covey</groupId><artifactId>covey</artifactId><version>0.3.0-SNAPSHOT</version></parent>
  <artifactId>covey-runtime</artifactId>
  <description>Ports and machinery that controllers run on.</description>

  <dependencies>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-model</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <!-- The conformance suites and fakes of the ports, for every module that implements or uses one. -->
          <execution><id>suites</id><goals><goal>test-jar</goal></goals></execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

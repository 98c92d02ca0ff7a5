<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.covey</groupId><artifactId>covey</artifactId><version>0.3.0-SNAPSHOT</version></parent>
  <artifactId>covey-e2e</artifactId>
  <description>Tests of the whole program and of the checkout; test code only.</description>

  <dependencies>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-model</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-pki</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-runtime</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-store</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-wire</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-master</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-agent</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-cli</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-importer</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-node</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-node</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-runtime</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The compiler's gates, once for all modules (decision 22). ./covey and ./dev stop at the phase package. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>gates</id>
            <phase>verify</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${project.basedir}/../tools/gates</executable>
              <arguments><argument>${maven.home}/bin/mvn</argument></arguments>
              <environmentVariables><JAVA_HOME>${java.home}</JAVA_HOME></environmentVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

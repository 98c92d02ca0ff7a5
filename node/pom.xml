<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.covey</groupId><artifactId>covey</artifactId><version>0.3.0-SNAPSHOT</version></parent>
  <artifactId>covey-node</artifactId>
  <description>The program: wiring, configuration and packaging.</description>

  <dependencies>
    <!-- First on the class path: Java opens every jar before the one that has a class or a resource. -->
    <dependency><groupId>dev.covey</groupId><artifactId>covey-cli</artifactId></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-model</artifactId></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-pki</artifactId></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-runtime</artifactId></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-store</artifactId></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-wire</artifactId></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-master</artifactId></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-agent</artifactId></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-importer</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>jul-to-slf4j</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-runtime</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>covey</finalName>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <!-- The built console; absent where nobody built it. -->
      <resource><directory>../console/dist</directory><targetPath>console</targetPath></resource>
    </resources>
    <plugins>
      <!-- target/app is the program's home, as an installed machine has it in /opt/covey. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>home</id>
            <phase>process-resources</phase>
            <goals><goal>copy-resources</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/app</outputDirectory>
              <resources><resource><directory>src/main/package</directory></resource></resources>
            </configuration>
          </execution>
          <!-- A copy: in app/lib, the manifest would add every library to the class path of e2e a second time. -->
          <execution>
            <id>program</id>
            <phase>package</phase>
            <goals><goal>copy-resources</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/app/lib</outputDirectory>
              <resources>
                <resource><directory>${project.build.directory}</directory><includes><include>covey.jar</include></includes></resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <!-- What ships, for the test that compares it with docs/modules.txt. -->
          <execution>
            <id>shipped</id>
            <phase>generate-test-resources</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputFile>${project.build.directory}/shipped.txt</outputFile>
            </configuration>
          </execution>
          <execution>
            <id>libraries</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/app/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution><id>fixtures</id><goals><goal>test-jar</goal></goals></execution>
        </executions>
        <configuration>
          <archive>
            <manifest><mainClass>dev.covey.node.Main</mainClass><addClasspath>true</addClasspath></manifest>
            <!-- A dependency may not decide which version string this program prints. -->
            <manifestEntries><Implementation-Version>${project.version}</Implementation-Version></manifestEntries>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.covey</groupId><artifactId>covey</artifactId><version>0.3.0-SNAPSHOT</version></parent>
  <artifactId>covey-master</artifactId>
  <description>The management of a cluster.</description>

  <properties>
    <maven.compiler.proc>full</maven.compiler.proc>
  </properties>
  <dependencies>
    <dependency><groupId>io.soabase.record-builder</groupId><artifactId>record-builder-core</artifactId></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-runtime</artifactId></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-pki</artifactId></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-wire</artifactId></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-model</artifactId></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-compose</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-alpn-java-server</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-unixdomain-server</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty.http2</groupId><artifactId>jetty-http2-server</artifactId></dependency>
    <dependency><groupId>org.apache.sshd</groupId><artifactId>sshd-core</artifactId></dependency>
    <dependency><groupId>org.apache.sshd</groupId><artifactId>sshd-sftp</artifactId></dependency>
    <dependency><groupId>org.eclipse.angus</groupId><artifactId>smtp</artifactId></dependency>
    <dependency><groupId>org.apache.httpcomponents.client5</groupId><artifactId>httpclient5</artifactId></dependency>
    <dependency><groupId>org.apache.httpcomponents.core5</groupId><artifactId>httpcore5</artifactId></dependency>
    <dependency><groupId>com.cronutils</groupId><artifactId>cron-utils</artifactId></dependency>
    <dependency><groupId>dnsjava</groupId><artifactId>dnsjava</artifactId></dependency>
    <dependency><groupId>org.shredzone.acme4j</groupId><artifactId>acme4j-client</artifactId></dependency>
    <dependency><groupId>com.nimbusds</groupId><artifactId>oauth2-oidc-sdk</artifactId></dependency>
    <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId></dependency>
    <dependency><groupId>de.siegmar</groupId><artifactId>fastcsv</artifactId></dependency>
    <dependency><groupId>io.nayuki</groupId><artifactId>qrcodegen</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-instrumentation-jvm</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>dev.covey</groupId><artifactId>covey-runtime</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <!-- For the tests that run the command line against the in-memory API. -->
    <dependency><groupId>dev.covey</groupId><artifactId>covey-cli</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.github.victools</groupId><artifactId>jsonschema-generator</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <resource><directory>../docs</directory><includes><include>openapi.json</include></includes></resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <!-- The fakes of a cloud and a worker, for the console's simulated clusters. -->
          <execution><id>fakes</id><goals><goal>test-jar</goal></goals></execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

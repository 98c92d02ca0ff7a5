<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.covey</groupId>
  <artifactId>covey</artifactId>
  <version>0.3.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Covey</name>
  <description>Turns separate servers into one cluster that a small team runs.</description>

  <!-- A module is a deployable, or a fence around a heavy library. docs/modules.txt lists the edges. -->
  <modules>
    <module>model</module>
    <module>pki</module>
    <module>runtime</module>
    <module>store</module>
    <module>wire</module>
    <module>master</module>
    <module>agent</module>
    <module>compose</module>
    <module>cli</module>
    <module>importer</module>
    <module>simulation</module>
    <module>node</module>
    <module>e2e</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <maven.compiler.release>25</maven.compiler.release>
    <maven.compiler.proc>none</maven.compiler.proc>
    <!-- Makes every jar reproducible: entries carry this time, not the time of the build. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <errorprone.version>2.50.0</errorprone.version>
    <nullaway.version>0.14.3</nullaway.version>
    <palantir-java-format.version>2.103.0</palantir-java-format.version>
    <record-builder.version>52</record-builder.version>
    <jspecify.version>1.0.1</jspecify.version>
    <jackson.version>3.2.4</jackson.version>
    <jetty.version>12.1.15</jetty.version>
    <grpc.version>1.85.1</grpc.version>
    <!-- Generates stubs only; the newest whose program can be resolved. -->
    <grpc-generator.version>1.83.0</grpc-generator.version>
    <!-- The compiler must not be newer than the run-time library that grpc-protobuf brings. -->
    <protoc.version>3.25.8</protoc.version>
    <bouncycastle.version>1.86</bouncycastle.version>
    <tink.version>1.24.0</tink.version>
    <sshd.version>2.20.0</sshd.version>
    <picocli.version>4.7.7</picocli.version>
    <fastcsv.version>4.1.0</fastcsv.version>
    <snakeyaml-engine.version>3.2</snakeyaml-engine.version>
    <sqlite-jdbc.version>3.54.1.0</sqlite-jdbc.version>
    <httpcore.version>5.4.4</httpcore.version>
    <httpclient.version>5.6.5</httpclient.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.6</logback.version>
    <prometheus.version>1.7.0</prometheus.version>
    <qrcodegen.version>1.8.0</qrcodegen.version>
    <cron-utils.version>9.2.1</cron-utils.version>
    <dnsjava.version>3.7.1</dnsjava.version>
    <acme4j.version>4.0.0</acme4j.version>
    <oidc-sdk.version>11.39</oidc-sdk.version>
    <jose-jwt.version>10.11.1</jose-jwt.version>
    <angus-mail.version>2.0.5</angus-mail.version>
    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <victools.version>5.0.0</victools.version>
    <archunit.version>1.5.0</archunit.version>
    <awaitility.version>4.3.0</awaitility.version>
    <commons-compress.version>1.28.0</commons-compress.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.soabase.record-builder</groupId><artifactId>record-builder-core</artifactId><version>${record-builder.version}</version><scope>provided</scope></dependency>
      <dependency><groupId>dev.covey</groupId><artifactId>covey-model</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.covey</groupId><artifactId>covey-pki</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.covey</groupId><artifactId>covey-runtime</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.covey</groupId><artifactId>covey-runtime</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      <dependency><groupId>dev.covey</groupId><artifactId>covey-store</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.covey</groupId><artifactId>covey-wire</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.covey</groupId><artifactId>covey-master</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.covey</groupId><artifactId>covey-master</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      <dependency><groupId>dev.covey</groupId><artifactId>covey-agent</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.covey</groupId><artifactId>covey-compose</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.covey</groupId><artifactId>covey-cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.covey</groupId><artifactId>covey-importer</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.covey</groupId><artifactId>covey-node</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.covey</groupId><artifactId>covey-node</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>

      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${jackson.version}</version></dependency>
      <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId><version>${jetty.version}</version></dependency>
      <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-alpn-java-server</artifactId><version>${jetty.version}</version></dependency>
      <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-unixdomain-server</artifactId><version>${jetty.version}</version></dependency>
      <dependency><groupId>org.eclipse.jetty.http2</groupId><artifactId>jetty-http2-server</artifactId><version>${jetty.version}</version></dependency>
      <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty-shaded</artifactId><version>${grpc.version}</version></dependency>
      <dependency><groupId>io.grpc</groupId><artifactId>grpc-protobuf</artifactId><version>${grpc.version}</version></dependency>
      <dependency><groupId>io.grpc</groupId><artifactId>grpc-stub</artifactId><version>${grpc.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcutil-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <!-- Only streaming AEAD on a raw key is used, which needs none of Tink's dependencies (decision 46). -->
      <dependency><groupId>com.google.crypto.tink</groupId><artifactId>tink</artifactId><version>${tink.version}</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>org.apache.sshd</groupId><artifactId>sshd-core</artifactId><version>${sshd.version}</version></dependency>
      <dependency><groupId>org.apache.sshd</groupId><artifactId>sshd-sftp</artifactId><version>${sshd.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><version>${snakeyaml-engine.version}</version></dependency>
      <dependency><groupId>org.apache.httpcomponents.core5</groupId><artifactId>httpcore5</artifactId><version>${httpcore.version}</version></dependency>
      <dependency>
        <groupId>org.apache.httpcomponents.client5</groupId>
        <artifactId>httpclient5</artifactId>
        <version>${httpclient.version}</version>
      </dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>jul-to-slf4j</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-instrumentation-jvm</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>de.siegmar</groupId><artifactId>fastcsv</artifactId><version>${fastcsv.version}</version></dependency>
      <dependency><groupId>io.nayuki</groupId><artifactId>qrcodegen</artifactId><version>${qrcodegen.version}</version></dependency>
      <dependency><groupId>com.cronutils</groupId><artifactId>cron-utils</artifactId><version>${cron-utils.version}</version></dependency>
      <dependency><groupId>dnsjava</groupId><artifactId>dnsjava</artifactId><version>${dnsjava.version}</version></dependency>
      <dependency><groupId>org.shredzone.acme4j</groupId><artifactId>acme4j-client</artifactId><version>${acme4j.version}</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>oauth2-oidc-sdk</artifactId><version>${oidc-sdk.version}</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId><version>${jose-jwt.version}</version></dependency>
      <!-- Without what finds programs for attachments. -->
      <dependency><groupId>org.eclipse.angus</groupId><artifactId>smtp</artifactId><version>${angus-mail.version}</version><exclusions><exclusion><groupId>org.eclipse.angus</groupId><artifactId>angus-activation</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>${commons-compress.version}</version></dependency>
      <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>${junit.version}</version></dependency>
      <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-console</artifactId><version>${junit.version}</version></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>com.github.victools</groupId><artifactId>jsonschema-generator</artifactId><version>${victools.version}</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><version>${archunit.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <!-- What every module has: null annotations, and the test tools. -->
  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-console</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <extensions>
      <!-- Knows the platform's name for protoc (os.detected.classifier). -->
      <extension><groupId>kr.motd.maven</groupId><artifactId>os-maven-plugin</artifactId><version>1.7.1</version></extension>
    </extensions>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.4.0</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <!-- Generates the copy methods of records. Only the modules that set maven.compiler.proc run it. -->
            <annotationProcessorPaths>
              <path><groupId>io.soabase.record-builder</groupId><artifactId>record-builder-processor</artifactId><version>${record-builder.version}</version></path>
            </annotationProcessorPaths>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.6.1</version>
          <configuration>
            <forkedProcessTimeoutInSeconds>1200</forkedProcessTimeoutInSeconds>
            <trimStackTrace>false</trimStackTrace>
            <!-- For mvn verify, ./dev docs and IDEs. ./dev test starts JUnit itself: see tools/test. -->
            <excludedGroups>integration,journey,acceptance,long,heat</excludedGroups>
            <argLine>"@${maven.multiModuleProjectDirectory}/tools/test/jvm.options"</argLine>
            <systemPropertyVariables>
              <covey.root>${maven.multiModuleProjectDirectory}</covey.root>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.10.0</version></plugin>
        <!-- For the bill of materials that ./dev package writes. -->
        <plugin>
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>2.9.3</version>
          <configuration><outputFormat>json</outputFormat><outputName>maven</outputName><skipAttach>true</skipAttach></configuration>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.11.0</version>
          <configuration>
            <java>
              <palantirJavaFormat>
                <version>${palantir-java-format.version}</version>
                <formatJavadoc>true</formatJavadoc>
              </palantirJavaFormat>
            </java>
          </configuration>
          <executions>
            <execution><id>format-check</id><phase>verify</phase><goals><goal>check</goal></goals></execution>
          </executions>
        </plugin>
        <!-- A module that has src/main/proto turns this on with <plugin> and its groupId and artifactId alone. -->
        <plugin>
          <groupId>org.xolstice.maven.plugins</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>0.6.1</version>
          <configuration>
            <protocArtifact>com.google.protobuf:protoc:${protoc.version}:exe:${os.detected.classifier}</protocArtifact>
            <checkStaleness>true</checkStaleness>
            <pluginId>grpc-java</pluginId>
            <pluginArtifact>io.grpc:protoc-gen-grpc-java:${grpc-generator.version}:exe:${os.detected.classifier}</pluginArtifact>
            <pluginParameter>@generated=omit</pluginParameter>
          </configuration>
          <executions>
            <execution><goals><goal>compile</goal><goal>compile-custom</goal></goals></execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin><groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId></plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <!-- For tools/gates, which the last module runs. -->
          <execution>
            <id>gates-classpath</id>
            <phase>pre-integration-test</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration><outputFile>${project.build.directory}/test.classpath</outputFile></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The checkers that tools/gates runs. -->
    <profile>
      <id>gates</id>
      <dependencies>
        <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></dependency>
        <dependency><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></dependency>
      </dependencies>
    </profile>
    <!-- The program without its tests, for ./covey. -->
    <profile>
      <id>quick</id>
      <activation><property><name>quick</name></property></activation>
      <properties><skipTests>true</skipTests></properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-compiler-plugin</artifactId>
              <executions>
                <execution><id>default-testCompile</id><configuration><skip>true</skip></configuration></execution>
              </executions>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
  </profiles>
</project>

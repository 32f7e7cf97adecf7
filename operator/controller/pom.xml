<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.timecoin</groupId>
    <artifactId>time-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>time-operator</artifactId>
  <name>TIME Coin: operator</name>
  <description>The Kubernetes operator: observes masternodes, lets the rollout core decide, and applies its actions.</description>

  <properties>
    <library.skip>true</library.skip>
    <program.skip>false</program.skip>
    <aws-sdk.version>2.59.7</aws-sdk.version>
    <operator-sdk.version>5.5.0</operator-sdk.version>
    <quarkus.version>3.33.2</quarkus.version>
  </properties>

  <!-- The first import of an artifact wins: Quarkus decides all versions but those of Jackson and Fabric8. -->
  <dependencyManagement>
    <dependencies>
      <!-- For tests only: CEL refuses Quarkus's older version. -->
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java</artifactId>
        <version>4.35.1</version>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-client-bom</artifactId>
        <version>${fabric8.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.quarkus</groupId>
        <artifactId>quarkus-bom</artifactId>
        <version>${quarkus.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>bom</artifactId>
        <version>${aws-sdk.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>io.timecoin</groupId>
      <artifactId>time-platform</artifactId>
      <exclusions>
        <!-- On Kubernetes, the API server validates manifests. -->
        <exclusion>
          <groupId>com.networknt</groupId>
          <artifactId>json-schema-validator</artifactId>
        </exclusion>
        <exclusion>
          <groupId>dev.cel</groupId>
          <artifactId>cel</artifactId>
        </exclusion>
        <!-- Encrypts wallet files, which the operator never opens. -->
        <exclusion>
          <groupId>org.bouncycastle</groupId>
          <artifactId>bcprov-jdk18on</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.timecoin</groupId>
      <artifactId>time-console</artifactId>
    </dependency>
    <!-- Without its Quarkus extension: see decision 25. -->
    <dependency>
      <groupId>io.javaoperatorsdk</groupId>
      <artifactId>operator-framework-core</artifactId>
      <version>${operator-sdk.version}</version>
    </dependency>
    <dependency>
      <groupId>com.cronutils</groupId>
      <artifactId>cron-utils</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-kubernetes-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-logging-json</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-micrometer-registry-prometheus</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-smallrye-health</artifactId>
    </dependency>
    <!-- Backups in object storage, over the JDK's HTTP client. Web identity tokens need sts. -->
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>s3</artifactId>
      <exclusions>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>apache5-client</artifactId>
        </exclusion>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>netty-nio-client</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>sts</artifactId>
      <exclusions>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>apache5-client</artifactId>
        </exclusion>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>netty-nio-client</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>url-connection-client</artifactId>
    </dependency>
    <!-- MicroProfile's packages carry these annotations, and javac warns without them. -->
    <dependency>
      <groupId>org.osgi</groupId>
      <artifactId>osgi.annotation</artifactId>
      <version>${osgi-annotation.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.timecoin</groupId>
      <artifactId>time-protocol</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.timecoin</groupId>
      <artifactId>time-rollout</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.timecoin</groupId>
      <artifactId>time-platform</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kube-api-test</artifactId>
      <version>${kube-api-test.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>time-operator</finalName>
    <plugins>
      <plugin>
        <groupId>io.quarkus</groupId>
        <artifactId>quarkus-maven-plugin</artifactId>
        <version>${quarkus.version}</version>
        <executions>
          <execution>
            <goals>
              <goal>build</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <!-- Tests against a real API server; skipped if none is installed. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <!-- Each new client wraps the key of the tests' own API server, in memory: 10,000 rounds by default. -->
            <keystore.pkcs12.keyPbeIterationCount>1</keystore.pkcs12.keyPbeIterationCount>
          </systemPropertyVariables>
          <!-- Inherited by etcd, kube-apiserver and kubectl. -->
          <environmentVariables>
            <!-- Go collects garbage less often, up to a heap of this size. -->
            <GOGC>400</GOGC>
            <GOMEMLIMIT>1536MiB</GOMEMLIMIT>
            <!-- The data lasts for one run, and a busy disk would delay every write. -->
            <ETCD_UNSAFE_NO_FSYNC>true</ETCD_UNSAFE_NO_FSYNC>
          </environmentVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>

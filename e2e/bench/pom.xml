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

  <artifactId>time-bench</artifactId>
  <name>TIME Coin: benchmarks</name>
  <description>The programs behind timenet bench. The launcher runs them with the libraries of timenet and of the node.</description>

  <properties>
    <library.skip>true</library.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.timecoin</groupId>
      <artifactId>timenet</artifactId>
    </dependency>
    <dependency>
      <groupId>io.timecoin</groupId>
      <artifactId>time-node</artifactId>
    </dependency>
    <dependency>
      <groupId>io.timecoin</groupId>
      <artifactId>time-simulator</artifactId>
    </dependency>
  </dependencies>

  <build>
    <finalName>time-bench</finalName>
  </build>
</project>

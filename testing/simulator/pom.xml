<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.vertikv</groupId>
    <artifactId>vertikv</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>simulator</artifactId>
  <name>VertiKV simulator: a cluster in one thread</name>
  <dependencies>
    <dependency>
      <groupId>io.vertikv</groupId>
      <artifactId>server</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
  </dependencies>

  <build>
    <!-- bin/vertikv looks for it. -->
    <finalName>simulator</finalName>
  </build>

  <profiles>
    <!-- The slow tests compute for minutes, so the optimizing compiler pays. -->
    <profile>
      <id>full</id>
      <properties><test.jit>${test.jit.long}</test.jit></properties>
    </profile>
  </profiles>
</project>

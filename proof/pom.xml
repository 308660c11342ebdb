<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.vertikv</groupId>
    <artifactId>vertikv</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>proof</artifactId>
  <name>VertiKV proof: simulator, chaos and crash tests</name>
  <properties>
    <!-- The simulator runs for long enough to profit from the optimizing compiler. -->
    <test.jit>-XX:TieredStopAtLevel=4</test.jit>
  </properties>
  <dependencies>
    <dependency>
      <groupId>io.vertikv</groupId>
      <artifactId>tools</artifactId>
    </dependency>
    <dependency>
      <groupId>io.vertikv</groupId>
      <artifactId>server</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.vertikv</groupId>
      <artifactId>store</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.vertikv</groupId>
      <artifactId>resp-frontend</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.vertikv</groupId>
      <artifactId>example</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>redis.clients</groupId>
      <artifactId>jedis</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.lettuce</groupId>
      <artifactId>lettuce-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-redis-client</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-junit5</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <!-- bin/vertikv looks for it. -->
    <finalName>proof</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Nodes of tests live for seconds, three to a machine: an optimizing compiler would take more than it gives. -->
          <systemPropertyVariables>
            <vertikv.node.flags>-XX:TieredStopAtLevel=1</vertikv.node.flags>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>

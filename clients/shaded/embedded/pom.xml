<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.vertikv</groupId>
    <artifactId>shaded</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>embedded-shaded</artifactId>
  <name>VertiKV embedded-shaded: the embedded node with its libraries</name>

  <dependencies>
    <dependency><groupId>io.vertikv</groupId><artifactId>embedded</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.vertikv</groupId><artifactId>client-shaded</artifactId><version>${project.version}</version></dependency>
    <!-- These keep their names: for the messages between nodes, for native code, and for the program's log. -->
    <dependency><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId></dependency>
    <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><groupId>org.codehaus.mojo</groupId><artifactId>license-maven-plugin</artifactId></plugin>
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <configuration>
          <artifactSet>
            <excludes>
              <exclude>com.hazelcast</exclude>
              <exclude>org.rocksdb</exclude>
              <exclude>org.slf4j</exclude>
              <!-- In client-shaded. -->
              <exclude>io.vertikv:client*</exclude>
              <exclude>io.vertx:vertx-core*</exclude>
              <exclude>io.vertx:vertx-redis-client</exclude>
              <exclude>io.netty</exclude>
              <exclude>com.fasterxml.jackson.core:jackson-core</exclude>
              <!-- Annotations for compilers. -->
              <exclude>org.jspecify</exclude>
              <exclude>org.checkerframework</exclude>
              <exclude>com.google.code.findbugs</exclude>
            </excludes>
          </artifactSet>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>

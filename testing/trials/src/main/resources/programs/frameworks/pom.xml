<?xml version="1.0" encoding="UTF-8"?>
<!-- Not a module: it only names the libraries of Flyway, jOOQ and Liquibase. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.vertikv</groupId>
  <artifactId>frameworks</artifactId>
  <version>1</version>
  <dependencies>
    <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-database-postgresql</artifactId><version>13.15.0</version></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>42.7.15</version></dependency>
    <dependency><groupId>org.jooq</groupId><artifactId>jooq-codegen</artifactId><version>3.21.10</version></dependency>
    <dependency><groupId>org.liquibase</groupId><artifactId>liquibase-core</artifactId><version>4.33.0</version></dependency>
  </dependencies>
</project>

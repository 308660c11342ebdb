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
  <!-- A program's dependency management overrides ours, and Vert.x 5 does not run on Spring Boot 3's Netty 4.1. So these jars contain
       their libraries under other names. What a jar contains is an optional dependency, which programs do not inherit. -->
  <artifactId>shaded</artifactId>
  <packaging>pom</packaging>
  <name>VertiKV shaded: jars that contain their libraries</name>

  <modules>
    <module>client</module>
    <module>embedded</module>
  </modules>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <configuration>
            <!-- Otherwise a second build starts from the shaded jar of the first, and keeps its old classes. -->
            <forceCreation>true</forceCreation>
            <archive><manifest><addDefaultImplementationEntries>true</addDefaultImplementationEntries></manifest></archive>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>license-maven-plugin</artifactId>
          <executions>
            <execution>
              <phase>prepare-package</phase>
              <goals><goal>add-third-party</goal></goals>
            </execution>
          </executions>
          <configuration>
            <includedScopes>compile,runtime</includedScopes>
            <excludedGroups>io\.vertikv</excludedGroups>
            <force>true</force>
            <outputDirectory>${project.build.outputDirectory}/META-INF</outputDirectory>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.2</version>
          <executions>
            <execution><goals><goal>shade</goal></goals></execution>
          </executions>
          <configuration>
            <createDependencyReducedPom>false</createDependencyReducedPom>
            <!-- Vert.x keeps its names, because its types are in our API and in the messages of a cluster. -->
            <relocations>
              <relocation><pattern>com.dynatrace.</pattern><shadedPattern>io.vertikv.shaded.com.dynatrace.</shadedPattern></relocation>
              <relocation><pattern>com.fasterxml.</pattern><shadedPattern>io.vertikv.shaded.com.fasterxml.</shadedPattern></relocation>
              <relocation><pattern>com.google.</pattern><shadedPattern>io.vertikv.shaded.com.google.</shadedPattern></relocation>
              <relocation><pattern>com.typesafe.</pattern><shadedPattern>io.vertikv.shaded.com.typesafe.</shadedPattern></relocation>
              <relocation><pattern>io.micrometer.</pattern><shadedPattern>io.vertikv.shaded.io.micrometer.</shadedPattern></relocation>
              <relocation><pattern>io.netty.</pattern><shadedPattern>io.vertikv.shaded.io.netty.</shadedPattern></relocation>
              <relocation><pattern>io.opentelemetry.</pattern><shadedPattern>io.vertikv.shaded.io.opentelemetry.</shadedPattern></relocation>
              <relocation><pattern>io.prometheus.</pattern><shadedPattern>io.vertikv.shaded.io.prometheus.</shadedPattern></relocation>
              <relocation><pattern>org.apache.lucene.</pattern><shadedPattern>io.vertikv.shaded.org.apache.lucene.</shadedPattern></relocation>
              <relocation><pattern>org.tartarus.</pattern><shadedPattern>io.vertikv.shaded.org.tartarus.</shadedPattern></relocation>
              <relocation><pattern>org.HdrHistogram.</pattern><shadedPattern>io.vertikv.shaded.org.HdrHistogram.</shadedPattern></relocation>
              <relocation><pattern>org.jctools.</pattern><shadedPattern>io.vertikv.shaded.org.jctools.</shadedPattern></relocation>
              <relocation>
                <pattern>org.h2.</pattern>
                <shadedPattern>io.vertikv.shaded.org.h2.</shadedPattern>
                <!-- H2 reads its messages by these names from a zip file inside its jar. -->
                <excludes><exclude>org.h2.res.**</exclude></excludes>
              </relocation>
              <!-- The console's libraries, which the program's web server would serve. -->
              <relocation><pattern>META-INF/resources/</pattern><shadedPattern>io/vertikv/shaded/resources/</shadedPattern></relocation>
            </relocations>
            <filters>
              <filter>
                <artifact>*:*</artifact>
                <excludes>
                  <!-- Our H2 would answer the program's jdbc:h2 URLs. -->
                  <exclude>META-INF/services/java.sql.Driver</exclude>
                  <exclude>META-INF/services/reactor.*</exclude>
                  <exclude>META-INF/io.netty.versions.properties</exclude>
                  <exclude>META-INF/native-image/**</exclude>
                  <exclude>META-INF/versions/**</exclude>
                  <exclude>module-info.class</exclude>
                </excludes>
              </filter>
            </filters>
            <transformers>
              <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer"/>
              <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
              <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer"><resource>META-INF/LICENSE</resource></transformer>
              <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer"><resource>META-INF/LICENSE.txt</resource></transformer>
              <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer"><resource>META-INF/NOTICE</resource></transformer>
              <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer"><resource>META-INF/NOTICE.txt</resource></transformer>
            </transformers>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>

  <profiles>
    <profile>
      <id>spring</id>
      <modules><module>spring-boot</module></modules>
    </profile>
  </profiles>
</project>

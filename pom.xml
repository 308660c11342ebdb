<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.vertikv</groupId>
  <artifactId>vertikv</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>VertiKV</name>
  <description>A distributed, transactional key-value database that speaks the Redis protocol.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <!-- Each module uses only modules above it. The client needs no other module, because other programs use it.
       Raft comes first: most modules wait for it, one after another, and Maven starts modules in this order. -->
  <modules>
    <module>raft</module>
    <module>store</module>
    <module>placement</module>
    <module>txn-layer/region</module>
    <module>clients/java</module>
    <module>sql-frontend</module>
    <module>clients/example</module>
    <module>txn-layer/coordinator</module>
    <module>resp-frontend/data</module>
    <module>resp-frontend/lua</module>
    <module>resp-frontend/protocol</module>
    <module>resp-frontend/search</module>
    <module>tikv-frontend/coprocessor</module>
    <module>tikv-frontend/protocol</module>
    <module>server/transfer</module>
    <module>server/node</module>
    <module>clients/embedded</module>
    <module>tools</module>
    <module>testing/simulator</module>
    <module>testing/trials</module>
    <module>testing/system-tests</module>
    <module>testing/ci</module>
  </modules>

  <properties>
    <!-- The version of VertiKV. After a change, follow "Making a release" in CONTRIBUTING.md. -->
    <revision>1.2.0</revision>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-22T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>25</maven.compiler.release>
    <!-- Only the modules that programs use have Javadoc in a release. -->
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <!-- The quick tier. The profile "full" runs the rest. -->
    <test.tags>!slow</test.tags>
    <!-- A module's tests end before an optimizing compiler pays. -->
    <test.jit>-XX:TieredStopAtLevel=1</test.jit>
    <!-- For bin/coverage. -->
    <test.agent/>
    <!-- Less inlining than the launcher allows, because tests and the linter end before more would pay. One flag to a property, because a forked javac takes them one by one. -->
    <jit.inline.hot>-XX:FreqInlineSize=75</jit.inline.hot>
    <jit.inline.depth>-XX:MaxInlineLevel=6</jit.inline.depth>
    <jit.inline.compiled>-XX:InlineSmallCode=800</jit.inline.compiled>
    <jit.inline>${jit.inline.hot} ${jit.inline.depth} ${jit.inline.compiled}</jit.inline>
    <!-- For runs of minutes. With Java's defaults, the optimizing compiler takes as much CPU as the simulator itself. -->
    <test.jit.long>-XX:TieredStopAtLevel=4 ${jit.inline} -XX:Tier4InvocationThreshold=50000 -XX:Tier4MinInvocationThreshold=6000 -XX:Tier4CompileThreshold=150000 -XX:Tier4BackEdgeThreshold=400000</test.jit.long>
    <!-- Test classes at a time. -->
    <test.classes>3</test.classes>
    <test.jvm>-Xmx1g -XX:+UseSerialGC -XX:MetaspaceSize=160m -XX:ReservedCodeCacheSize=240m --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Dio.netty.allocator.type=pooled --add-exports=java.base/jdk.internal.ref=ALL-UNNAMED --add-exports=java.base/jdk.internal.module=ALL-UNNAMED --add-opens=java.base/java.lang=ALL-UNNAMED --add-opens=java.base/sun.nio.ch=ALL-UNNAMED --add-opens=java.management/sun.management=ALL-UNNAMED --add-opens=jdk.management/com.sun.management.internal=ALL-UNNAMED</test.jvm>

    <netty.version>4.2.22.Final</netty.version>
    <vertx.version>5.2.5</vertx.version>
    <!-- For these two the BOM names a later patch, which not every Maven mirror has. vertx-web and what it uses: -->
    <vertx-web.version>5.2.4</vertx-web.version>
    <!-- gRPC, and the PostgreSQL client of the tests. -->
    <vertx-protocols.version>5.2.3</vertx-protocols.version>
    <!-- Before you change the minor version, read HazelcastProtocol: nodes must still speak the protocol of 5.6. -->
    <hazelcast.version>5.7.0</hazelcast.version>
    <rocksdb.version>11.14.0</rocksdb.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <jctools.version>4.0.7</jctools.version>
    <hash4j.version>0.32.0</hash4j.version>
    <!-- A new major version reads only the indexes of the one before; a store builds older ones again. -->
    <lucene.version>10.6.1</lucene.version>
    <re2j.version>1.9</re2j.version>
    <awssdk.version>2.61.10</awssdk.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <micrometer.version>1.18.1</micrometer.version>
    <opentelemetry.version>1.69.1</opentelemetry.version>
    <opentelemetry-proto.version>1.11.0-alpha</opentelemetry-proto.version>
    <jackson.version>2.23.1</jackson.version>
    <config.version>1.4.10</config.version>
    <!-- These two are also in the paths of ConsoleFiles. -->
    <htm.version>3.1.1</htm.version>
    <uplot.version>1.6.30</uplot.version>
    <picocli.version>4.7.7</picocli.version>
    <!-- The SQL layer extends classes that are internal to H2, and stores statements in its dialect: see its package h2. -->
    <h2.version>2.6.260</h2.version>
    <junit.version>6.1.3</junit.version>
    <jedis.version>8.0.2</jedis.version>
    <lettuce.version>7.9.0.RELEASE</lettuce.version>
    <mariadb.version>4.0.0</mariadb.version>
    <pgjdbc.version>42.7.15</pgjdbc.version>
    <tikv-client.version>3.3.5</tikv-client.version>
    <lincheck.version>3.7</lincheck.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- The first import wins: these stand before Vert.x on purpose. -->
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.opentelemetry</groupId>
        <artifactId>opentelemetry-bom</artifactId>
        <version>${opentelemetry.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.opentelemetry.proto</groupId>
        <artifactId>opentelemetry-proto</artifactId>
        <version>${opentelemetry-proto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-bom</artifactId>
        <version>${micrometer.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-dependencies</artifactId>
        <version>${vertx.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>

      <dependency><groupId>io.vertikv</groupId><artifactId>client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.vertikv</groupId><artifactId>example</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.vertikv</groupId><artifactId>sql-layer</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.vertikv</groupId><artifactId>lua</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.vertikv</groupId><artifactId>search</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.vertikv</groupId><artifactId>raft</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.vertikv</groupId><artifactId>store</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.vertikv</groupId><artifactId>placement</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.vertikv</groupId><artifactId>txn-layer</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.vertikv</groupId><artifactId>resp-frontend</artifactId><version>${project.version}</version></dependency>
      <dependency>
        <groupId>io.vertikv</groupId>
        <artifactId>server</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency><groupId>io.vertikv</groupId><artifactId>region</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.vertikv</groupId><artifactId>redis-data</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.vertikv</groupId><artifactId>tidb-coprocessor</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.vertikv</groupId><artifactId>tikv-frontend</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.vertikv</groupId><artifactId>transfer</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.vertikv</groupId><artifactId>simulator</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.vertikv</groupId><artifactId>embedded</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.vertikv</groupId><artifactId>proof</artifactId><version>${project.version}</version></dependency>
      <dependency>
        <groupId>io.vertikv</groupId>
        <artifactId>tools</artifactId>
        <version>${project.version}</version>
      </dependency>

      <!-- It brings Jackson 3 too, and does not use it beside Jackson 2. -->
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-core</artifactId>
        <version>${vertx.version}</version>
        <exclusions>
          <exclusion><groupId>tools.jackson.core</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-web</artifactId><version>${vertx-web.version}</version></dependency>
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-web-common</artifactId><version>${vertx-web.version}</version></dependency>
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-auth-common</artifactId><version>${vertx-web.version}</version></dependency>
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-bridge-common</artifactId><version>${vertx-web.version}</version></dependency>
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-eventbus-bridge-common</artifactId><version>${vertx-web.version}</version></dependency>
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-grpc-server</artifactId><version>${vertx-protocols.version}</version></dependency>
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-grpc-common</artifactId><version>${vertx-protocols.version}</version></dependency>
      <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><version>${rocksdb.version}</version></dependency>
      <dependency><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId><version>${hazelcast.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>org.jctools</groupId><artifactId>jctools-core</artifactId><version>${jctools.version}</version></dependency>
      <dependency><groupId>com.dynatrace.hash4j</groupId><artifactId>hash4j</artifactId><version>${hash4j.version}</version></dependency>
      <dependency><groupId>org.apache.lucene</groupId><artifactId>lucene-core</artifactId><version>${lucene.version}</version></dependency>
      <dependency><groupId>org.apache.lucene</groupId><artifactId>lucene-analysis-common</artifactId><version>${lucene.version}</version></dependency>
      <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId><version>${re2j.version}</version></dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId><version>${awssdk.version}</version></dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId><version>${awssdk.version}</version></dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId><version>${awssdk.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>
      <dependency><groupId>com.typesafe</groupId><artifactId>config</artifactId><version>${config.version}</version></dependency>
      <dependency><groupId>org.mvnpm</groupId><artifactId>htm</artifactId><version>${htm.version}</version></dependency>
      <dependency><groupId>org.webjars.npm</groupId><artifactId>uplot</artifactId><version>${uplot.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><version>${h2.version}</version></dependency>
      <dependency><groupId>org.mariadb.jdbc</groupId><artifactId>mariadb-java-client</artifactId><version>${mariadb.version}</version></dependency>
      <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>${pgjdbc.version}</version></dependency>
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-pg-client</artifactId><version>${vertx-protocols.version}</version></dependency>
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-sql-client-codec</artifactId><version>${vertx-protocols.version}</version></dependency>
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-sql-client</artifactId><version>${vertx-protocols.version}</version></dependency>
      <dependency><groupId>redis.clients</groupId><artifactId>jedis</artifactId><version>${jedis.version}</version></dependency>
      <dependency><groupId>io.lettuce</groupId><artifactId>lettuce-core</artifactId><version>${lettuce.version}</version></dependency>
      <dependency><groupId>org.jetbrains.lincheck</groupId><artifactId>lincheck</artifactId><version>${lincheck.version}</version></dependency>
      <!-- The jar contains its libraries under other names. -->
      <dependency>
        <groupId>org.tikv</groupId>
        <artifactId>tikv-client-java</artifactId>
        <version>${tikv-client.version}</version>
        <exclusions>
          <exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-assembly-plugin</artifactId><version>3.8.0</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.8.1</version></plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>license-maven-plugin</artifactId>
          <version>2.11.1</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <id>require-tools</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                  <message>VertiKV needs Maven 3.10 or newer, and this is ${maven.version}: see https://maven.apache.org/install.html</message>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>[25,)</version>
                  <message>Maven must run on JDK 25 or newer, and runs on ${java.version}: set JAVA_HOME</message>
                </requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <release>${maven.compiler.release}</release>
          <parameters>true</parameters>
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <!-- Vert.x class files refer to annotations that are not on the class path, hence -classfile;
                 -processing: no annotation processors run here. -->
            <arg>-Xlint:all,-classfile,-processing</arg>
            <arg>-Werror</arg>
            <arg>-proc:none</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <argLine>${test.jvm} ${test.jit} ${test.agent}</argLine>
          <trimStackTrace>false</trimStackTrace>
          <groups>${test.tags}</groups>
          <!-- Several classes at a time, in one Java, so that they share its compiled code. -->
          <properties>
            <configurationParameters>
              junit.jupiter.execution.parallel.enabled = true
              junit.jupiter.execution.parallel.mode.classes.default = concurrent
              junit.jupiter.execution.parallel.config.executor-service = worker_thread_pool
              junit.jupiter.execution.parallel.config.strategy = fixed
              junit.jupiter.execution.parallel.config.fixed.parallelism = ${test.classes}
              junit.jupiter.execution.parallel.config.fixed.max-pool-size = ${test.classes}
              junit.jupiter.tempdir.cleanup.mode.default = on_success
            </configurationParameters>
          </properties>
        </configuration>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.12.0</version>
        <configuration>
          <java>
            <eclipse>
              <file>${maven.multiModuleProjectDirectory}/testing/lint/eclipse-formatter.xml</file>
            </eclipse>
            <!-- Eclipse's own setting for this, keep_else_statement_on_same_line, also splits "else if" and misplaces what follows. -->
            <replaceRegex>
              <name>A short statement stays on the line of its else</name>
              <searchRegex>(;\n *else|\} else)\n(?=.{1,114};$) *( )</searchRegex>
              <replacement>$1$2</replacement>
            </replaceRegex>
            <!-- Eclipse joins a label of several patterns into one line without spaces, so such labels stay as they are written. -->
            <toggleOffOn>
              <regex>\bcase ([\w.]+(?: _|\([^()]*\)),[^;{}]*?) -></regex>
            </toggleOffOn>
            <trimTrailingWhitespace/>
            <endWithNewline/>
          </java>
        </configuration>
        <executions>
          <execution>
            <id>format-is-checked</id>
            <phase>verify</phase>
            <goals><goal>check</goal></goals>
          </execution>
        </executions>
      </plugin>
      <!-- Maven 3 installs and deploys a POM as it is written, and no other build could resolve the revision in it.
           The phase is the last before install, so that tests, bin/vertikv and the image do not need the plugin. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <version>1.10.2</version>
        <executions>
          <execution>
            <id>resolve-revision</id>
            <phase>verify</phase>
            <goals><goal>flatten</goal></goals>
            <configuration>
              <flattenMode>resolveCiFriendliesOnly</flattenMode>
              <updatePomFile>true</updatePomFile>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <flattenedPomFilename>resolved-pom.xml</flattenedPomFilename>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- For bin/vertikv: no tests are compiled. The steps are removed, because Maven downloads the dependencies of a step that is
         only skipped. Test jars are still made, though empty: the exec plugin resolves the dependencies on them. -->
    <profile>
      <id>launcher</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-resources-plugin</artifactId>
            <executions><execution><id>default-testResources</id><phase>none</phase></execution></executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions><execution><id>default-testCompile</id><phase>none</phase></execution></executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions><execution><id>default-test</id><phase>none</phase></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>full</id>
      <properties>
        <test.tags>slow &amp; !long</test.tags>
        <!-- A third class would take the CPU from the deadlines of real nodes, and from the second build of .ci/run. -->
        <test.classes>2</test.classes>
      </properties>
      <!-- Error Prone, which takes minutes. -->
      <modules><module>testing/lint</module></modules>
    </profile>
    <!-- For .ci/run and .ci/change, after the build that has compiled everything. Maven would take each new jar for a change. -->
    <profile>
      <id>compiled</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration><skipMain>true</skipMain><skip>true</skip></configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- The client and the embedded node for programs with other versions of their libraries. -->
    <profile>
      <id>shaded</id>
      <modules><module>clients/shaded</module></modules>
    </profile>
    <!-- For bin/release. -->
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <!-- Tests are not compiled. With maven.test.skip, the dependencies on test jars could not be resolved. -->
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration><skip>true</skip></configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.5.0</version>
            <executions>
              <execution><goals><goal>jar-no-fork</goal></goals></execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <configuration>
              <doclint>all,-missing</doclint>
              <quiet>true</quiet>
              <additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption>
              <detectOfflineLinks>false</detectOfflineLinks>
              <additionalOptions><option>--no-fonts</option></additionalOptions>
            </configuration>
            <executions>
              <execution><goals><goal>jar</goal></goals></execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- A test named by -Dtest runs, whatever its tier. -->
    <profile>
      <id>named-tests</id>
      <activation><property><name>test</name></property></activation>
      <properties><test.tags>slow | !slow</test.tags></properties>
    </profile>
  </profiles>
</project>

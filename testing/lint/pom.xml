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
  <!-- Error Prone makes javac three times slower, and the modules can only be built one after the other. So it reads all sources,
       tests included, in one run beside them, on Maven's second thread (.mvn/maven.config). Nothing that it compiles is used. -->
  <artifactId>lint</artifactId>
  <packaging>pom</packaging>
  <name>VertiKV lint: Error Prone on all sources</name>

  <properties>
    <!-- The compiler makes its classes the file of this POM, which must not be published. -->
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <errorprone.version>2.54.0</errorprone.version>
    <spotless.skip>true</spotless.skip>
  </properties>

  <!-- What any module or test imports. -->
  <dependencies>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>com.dynatrace.hash4j</groupId><artifactId>hash4j</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId></dependency>
    <dependency><groupId>com.typesafe</groupId><artifactId>config</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>io.lettuce</groupId><artifactId>lettuce-core</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-classes-epoll</artifactId></dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-exporter-otlp</artifactId>
      <exclusions>
        <exclusion><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-sender-okhttp</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-sender-jdk</artifactId></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk-extension-autoconfigure</artifactId></dependency>
    <dependency><groupId>io.opentelemetry.proto</groupId><artifactId>opentelemetry-proto</artifactId></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-grpc-server</artifactId></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-hazelcast</artifactId></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-junit5</artifactId></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-pg-client</artifactId></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-redis-client</artifactId></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-web</artifactId></dependency>
    <dependency><groupId>org.apache.lucene</groupId><artifactId>lucene-analysis-common</artifactId></dependency>
    <dependency><groupId>org.apache.lucene</groupId><artifactId>lucene-core</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <dependency><groupId>org.jctools</groupId><artifactId>jctools-core</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId></dependency>
    <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId></dependency>
    <dependency><groupId>redis.clients</groupId><artifactId>jedis</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId></dependency>
    <dependency><groupId>org.tikv</groupId><artifactId>tikv-client-java</artifactId></dependency>
  </dependencies>

  <build>
    <sourceDirectory>${maven.multiModuleProjectDirectory}</sourceDirectory>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>lint</id>
            <goals><goal>compile</goal></goals>
          </execution>
        </executions>
        <configuration>
          <fork>true</fork>
          <executable>${java.home}/bin/javac</executable>
          <!-- The profile "compiled" is for the other modules. -->
          <skipMain>false</skipMain>
          <includes>
            <include>*/src/*/java/**/*.java</include>
            <include>*/*/src/*/java/**/*.java</include>
          </includes>
          <!-- One package cannot have two. -->
          <excludes><exclude>**/src/test/**/package-info.java</exclude></excludes>
          <annotationProcessorPaths>
            <path>
              <groupId>com.google.errorprone</groupId>
              <artifactId>error_prone_core</artifactId>
              <version>${errorprone.version}</version>
            </path>
          </annotationProcessorPaths>
          <compilerArgs combine.children="append">
            <!-- This javac runs for minutes. Deep inlining would cost more than it gives. -->
            <arg>-J${jit.inline.hot}</arg>
            <arg>-J${jit.inline.depth}</arg>
            <arg>-J${jit.inline.compiled}</arg>
            <arg>-J-XX:Tier4InvocationThreshold=50000</arg>
            <arg>-J-XX:Tier4MinInvocationThreshold=6000</arg>
            <arg>-J-XX:Tier4CompileThreshold=150000</arg>
            <arg>-J-XX:+UseSerialGC</arg>
            <arg>-J-Xms2g</arg>
            <arg>-J-XX:MetaspaceSize=160m</arg>
            <arg>--add-modules=jdk.incubator.vector</arg>
            <arg>-Xlint:-incubating</arg>
            <arg>-XDcompilePolicy=simple</arg>
            <arg>--should-stop=ifError=FLOW</arg>
            <!-- Its warnings fail the build too. Off are matters of taste, and what is done here on purpose: ordinals on the
                 wire, bytes in records, identity, preallocated exceptions, volatiles with one writer, an empty result that
                 allocates nothing. One line: a forked javac takes no more. picocli reads the fields help and version. -->
            <arg>-Xplugin:ErrorProne -XepOpt:Unused:exemptNames=help,version -Xep:AddressSelection:OFF -Xep:AnnotateFormatMethod:OFF -Xep:ArgumentSelectionDefectChecker:OFF -Xep:ArrayRecordComponent:OFF -Xep:AssignmentExpression:OFF -Xep:AvoidCommonTypeNames:OFF -Xep:BadImport:OFF -Xep:BadInstanceof:OFF -Xep:BoxingComparator:OFF -Xep:ClassInitializationDeadlock:OFF -Xep:DefaultCharset:OFF -Xep:EnumOrdinal:OFF -Xep:FutureReturnValueIgnored:OFF -Xep:IdentityHashMapUsage:OFF -Xep:IfChainToSwitch:OFF -Xep:ImmutableEnumChecker:OFF -Xep:IncrementInForLoopAndHeader:OFF -Xep:InlineFormatString:OFF -Xep:IntLongMath:OFF -Xep:InvalidInlineTag:OFF -Xep:LongDoubleConversion:OFF -Xep:LongFloatConversion:OFF -Xep:LoopOverCharArray:OFF -Xep:MissingSummary:OFF -Xep:MixedMutabilityReturnType:OFF -Xep:ModifyCollectionInEnhancedForLoop:OFF -Xep:NarrowCalculation:OFF -Xep:NonApiType:OFF -Xep:NonAtomicVolatileUpdate:OFF -Xep:NotJavadoc:OFF -Xep:OperatorPrecedence:OFF -Xep:RedundantControlFlow:OFF -Xep:RefactorSwitch:OFF -Xep:ReferenceEquality:OFF -Xep:ShortCircuitBoolean:OFF -Xep:StatementSwitchToExpressionSwitch:OFF -Xep:StaticAssignmentOfThrowable:OFF -Xep:StringConcatToTextBlock:OFF -Xep:StringSplitter:OFF</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
            <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
            <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
          </compilerArgs>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- For .ci/builds: checks only the files that match the regular expression lint.files. The classes that they use are read
         from the folders in lint.classes: Error Prone would check every file that javac finds on a source path. -->
    <profile>
      <id>some-files</id>
      <activation><property><name>lint.files</name></property></activation>
      <properties><lint.jit>1</lint.jit></properties>
      <build>
        <directory>${project.basedir}/target/some-files</directory>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <phase>initialize</phase>
                <goals><goal>build-classpath</goal></goals>
                <configuration><outputProperty>lint.libraries</outputProperty></configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <includes combine.self="override"><include>%regex[${lint.files}]</include></includes>
              <compilerArgs combine.children="append">
                <arg>--class-path=${lint.classes}:${lint.libraries}</arg>
                <arg>-J-XX:TieredStopAtLevel=${lint.jit}</arg>
              </compilerArgs>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

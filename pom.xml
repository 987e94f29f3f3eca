<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.starling</groupId>
  <artifactId>starling-parent</artifactId>
  <version>0.5.0-SNAPSHOT</version>
  <packaging>pom</packaging>

  <name>Starling</name>
  <description>A replicated key-value store of symmetric nodes, spoken to by any Redis client</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <modules>
    <module>storage</module>
    <module>antientropy</module>
    <module>gossip</module>
    <module>forecast</module>
    <module>node/engine</module>
    <module>node/data</module>
    <module>node/control</module>
    <module>node/server</module>
    <module>node</module>
    <module>chaos</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>25</maven.compiler.release>

    <archunit.version>1.5.1</archunit.version>
    <!-- Dependencies of 2026.3 are missing on Maven Central. -->
    <chronicle-map.version>2026.1</chronicle-map.version>
    <commonmark.version>0.33.0</commonmark.version>
    <commons-codec.version>1.23.0</commons-codec.version>
    <corretto-crypto.version>2.5.0</corretto-crypto.version>
    <!-- Its native libraries have one name, so a jar holds that of the machine that builds it. -->
    <corretto-crypto.classifier>linux-x86_64</corretto-crypto.classifier>
    <fastcsv.version>4.4.1</fastcsv.version>
    <hash4j.version>0.32.0</hash4j.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jackson.version>3.3.1</jackson.version>
    <jazzer.version>0.30.0</jazzer.version>
    <jedis.version>8.0.2</jedis.version>
    <!-- Later releases print text into the test output that does not belong there. -->
    <jqwik.version>1.9.3</jqwik.version>
    <jspecify.version>1.0.1</jspecify.version>
    <junit.version>6.1.3</junit.version>
    <lettuce.version>7.9.0.RELEASE</lettuce.version>
    <lz4.version>1.17.1</lz4.version>
    <metrics.version>4.2.40</metrics.version>
    <!-- The native libraries of later releases are missing on Maven Central. -->
    <luaj.version>3.0.1</luaj.version>
    <msgpack.version>0.9.15</msgpack.version>
    <netty.version>4.2.22.Final</netty.version>
    <picocli.version>4.7.7</picocli.version>
    <protobuf.version>4.37.1</protobuf.version>
    <reactor-core.version>3.9.1</reactor-core.version>
    <reactor-netty.version>1.4.1</reactor-netty.version>
    <scalecube.version>2.7.10</scalecube.version>
    <selenium.version>4.55.0</selenium.version>
    <slf4j.version>2.0.20</slf4j.version>
    <!-- Also in ConsoleAssets and node/package.json. -->
    <uplot.version>1.6.30</uplot.version>

    <errorprone.version>2.54.0</errorprone.version>
    <google-java-format.version>2.0.0</google-java-format.version>
    <nullaway.version>0.14.4</nullaway.version>

    <forbiddenapis.version>3.11</forbiddenapis.version>
    <maven-compiler-plugin.version>3.16.0</maven-compiler-plugin.version>
    <maven-enforcer-plugin.version>3.8.0</maven-enforcer-plugin.version>
    <maven-jar-plugin.version>3.5.1</maven-jar-plugin.version>
    <exec-maven-plugin.version>3.8.1</exec-maven-plugin.version>
    <maven-shade-plugin.version>3.6.2</maven-shade-plugin.version>
    <maven-surefire-plugin.version>3.7.0</maven-surefire-plugin.version>
    <protobuf-maven-plugin.version>5.1.14</protobuf-maven-plugin.version>
    <spotless.version>3.12.0</spotless.version>

    <!-- Matters of taste that this code answers otherwise: records of bytes, nested names, Javadoc of one @return. -->
    <errorprone.records>-Xep:ArrayRecordComponent:OFF -Xep:AvoidCommonTypeNames:OFF</errorprone.records>
    <errorprone.taste>-Xep:MissingSummary:OFF -Xep:RefactorSwitch:OFF -Xep:FutureReturnValueIgnored:OFF</errorprone.taste>
    <errorprone.checks>${errorprone.records} ${errorprone.taste}</errorprone.checks>
    <errorprone.arguments>-Xplugin:ErrorProne -XepExcludedPaths:.*/generated-sources/.* ${errorprone.checks}</errorprone.arguments>
    <nullaway.scope>-XepOpt:NullAway:AnnotatedPackages=io.starling</nullaway.scope>
    <nullaway.mode>-XepOpt:NullAway:JSpecifyMode=true</nullaway.mode>
    <nullaway.arguments>-Xep:NullAway:ERROR ${nullaway.scope} ${nullaway.mode}</nullaway.arguments>

    <!-- Surefire does not read the manifest of the executable jar: what Chronicle Map needs is said again here. -->
    <starling.test.jvm>--add-opens java.base/java.lang=ALL-UNNAMED
      --add-opens java.base/java.lang.reflect=ALL-UNNAMED
      --add-opens java.base/java.util=ALL-UNNAMED
      --add-opens java.base/sun.nio.ch=ALL-UNNAMED
      --add-exports jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED
      --add-exports java.base/jdk.internal.ref=ALL-UNNAMED
      --enable-native-access=ALL-UNNAMED
      --sun-misc-unsafe-memory-access=allow
      -Dchronicle.announcer.disable=true
      -Dchronicle.analytics.disable=true
      -Xmx1g</starling.test.jvm>
    <!--
      Test JVMs are short-lived and share the processors: the optimizing compiler costs more than it saves,
      and verifying bytecode takes a seventh of a node's start. As in a node, classes and compiled code
      cause no full collection, which would outlast the leases of the nodes that run inside the JVM.
    -->
    <starling.test.tuning>-XX:+UseSerialGC -XX:TieredStopAtLevel=1
      -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote
      -XX:MetaspaceSize=512m -XX:ReservedCodeCacheSize=240m -XX:SweeperThreshold=100</starling.test.tuning>
    <starling.test.forks>2</starling.test.forks>
    <starling.it.forks>2</starling.it.forks>
    <!-- The profile long-tests adds the tests with this tag, and enlarges the samples that read this property. -->
    <excludedGroups>long</excludedGroups>
    <starling.test.long>false</starling.test.long>
    <starling.test.junit>
      jqwik.database = target/jqwik-database
      jqwik.reporting.onlyfailures = true
    </starling.test.junit>
    <integration.tests>${maven.multiModuleProjectDirectory}/.mvn/integration-tests.txt</integration.tests>
  </properties>

  <dependencyManagement>
    <dependencies>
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
        <groupId>io.starling</groupId>
        <artifactId>starling-storage</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.starling</groupId>
        <artifactId>starling-antientropy</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.starling</groupId>
        <artifactId>starling-gossip</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.starling</groupId>
        <artifactId>starling-forecast</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.starling</groupId>
        <artifactId>starling-engine</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.starling</groupId>
        <artifactId>starling-data</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.starling</groupId>
        <artifactId>starling-control</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.starling</groupId>
        <artifactId>starling-server</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.starling</groupId>
        <artifactId>starling-node</artifactId>
        <version>${project.version}</version>
      </dependency>

      <dependency>
        <groupId>net.openhft</groupId>
        <artifactId>chronicle-map</artifactId>
        <version>${chronicle-map.version}</version>
        <exclusions>
          <!-- Posts to an analytics server at the first map; absent means mute. -->
          <exclusion>
            <groupId>net.openhft</groupId>
            <artifactId>chronicle-analytics</artifactId>
          </exclusion>
          <!-- Not used by a single map. jnr-ffi stays: without it there is no fallocate and no msync. -->
          <exclusion>
            <groupId>net.openhft</groupId>
            <artifactId>affinity</artifactId>
          </exclusion>
          <exclusion>
            <groupId>net.java.dev.jna</groupId>
            <artifactId>jna</artifactId>
          </exclusion>
          <exclusion>
            <groupId>net.java.dev.jna</groupId>
            <artifactId>jna-platform</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.dynatrace.hash4j</groupId>
        <artifactId>hash4j</artifactId>
        <version>${hash4j.version}</version>
      </dependency>
      <dependency>
        <groupId>at.yawk.lz4</groupId>
        <artifactId>lz4-java</artifactId>
        <version>${lz4.version}</version>
      </dependency>
      <dependency>
        <groupId>io.scalecube</groupId>
        <artifactId>scalecube-cluster</artifactId>
        <version>${scalecube.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java</artifactId>
        <version>${protobuf.version}</version>
      </dependency>
      <dependency>
        <!-- What reactor-netty is built for; ScaleCube asks for an older one. -->
        <groupId>io.projectreactor</groupId>
        <artifactId>reactor-core</artifactId>
        <version>${reactor-core.version}</version>
      </dependency>
      <dependency>
        <groupId>io.projectreactor.netty</groupId>
        <artifactId>reactor-netty-http</artifactId>
        <version>${reactor-netty.version}</version>
        <exclusions>
          <!-- The admin server speaks HTTP/1.1; QUIC would bring native libraries for each platform. -->
          <exclusion>
            <groupId>io.netty</groupId>
            <artifactId>netty-codec-http3</artifactId>
          </exclusion>
          <exclusion>
            <groupId>io.netty</groupId>
            <artifactId>netty-resolver-dns-native-macos</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.dropwizard.metrics</groupId>
        <artifactId>metrics-core</artifactId>
        <version>${metrics.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>commons-codec</groupId>
        <artifactId>commons-codec</artifactId>
        <version>${commons-codec.version}</version>
      </dependency>
      <dependency>
        <groupId>de.siegmar</groupId>
        <artifactId>fastcsv</artifactId>
        <version>${fastcsv.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>tools.jackson.core</groupId>
        <artifactId>jackson-core</artifactId>
        <version>${jackson.version}</version>
      </dependency>
      <dependency>
        <groupId>org.luaj</groupId>
        <artifactId>luaj-jse</artifactId>
        <version>${luaj.version}</version>
      </dependency>
      <dependency>
        <groupId>org.msgpack</groupId>
        <artifactId>msgpack-core</artifactId>
        <version>${msgpack.version}</version>
      </dependency>
      <dependency>
        <groupId>tools.jackson.jr</groupId>
        <artifactId>jackson-jr-objects</artifactId>
        <version>${jackson.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-simple</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>

      <dependency>
        <groupId>net.jqwik</groupId>
        <artifactId>jqwik</artifactId>
        <version>${jqwik.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>uplot</artifactId>
        <version>${uplot.version}</version>
      </dependency>
      <dependency>
        <groupId>org.seleniumhq.selenium</groupId>
        <artifactId>selenium-chrome-driver</artifactId>
        <version>${selenium.version}</version>
      </dependency>
      <dependency>
        <groupId>org.seleniumhq.selenium</groupId>
        <artifactId>selenium-support</artifactId>
        <version>${selenium.version}</version>
      </dependency>
      <dependency>
        <groupId>org.commonmark</groupId>
        <artifactId>commonmark</artifactId>
        <version>${commonmark.version}</version>
      </dependency>
      <dependency>
        <groupId>redis.clients</groupId>
        <artifactId>jedis</artifactId>
        <version>${jedis.version}</version>
      </dependency>
      <dependency>
        <groupId>io.lettuce</groupId>
        <artifactId>lettuce-core</artifactId>
        <version>${lettuce.version}</version>
      </dependency>
      <dependency>
        <groupId>com.code-intelligence</groupId>
        <artifactId>jazzer</artifactId>
        <version>${jazzer.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>${maven-compiler-plugin.version}</version>
          <configuration>
            <compilerArgs>
              <!-- The code that protoc generates falls through. Error Prone checks the rest for that. -->
              <arg>-Xlint:all,-classfile,-fallthrough,-path,-processing,-serial,-this-escape</arg>
              <arg>-Werror</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>${maven-jar-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-shade-plugin</artifactId>
          <version>${maven-shade-plugin.version}</version>
          <executions>
            <execution>
              <goals>
                <goal>shade</goal>
              </goals>
              <phase>package</phase>
              <configuration>
                <createDependencyReducedPom>false</createDependencyReducedPom>
                <transformers>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheLicenseResourceTransformer"/>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheNoticeResourceTransformer">
                    <projectName>Starling</projectName>
                  </transformer>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                    <resource>META-INF/io.netty.versions.properties</resource>
                  </transformer>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                    <resource>META-INF/LICENSE</resource>
                    <file>${maven.multiModuleProjectDirectory}/LICENSE</file>
                  </transformer>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                    <mainClass>io.starling.node.cli.Starling</mainClass>
                    <manifestEntries>
                      <Implementation-Title>Starling</Implementation-Title>
                      <Implementation-Version>${project.version}</Implementation-Version>
                      <Multi-Release>true</Multi-Release>
                      <!-- Chronicle Map and jnr-ffi; the tests say the same in starling.test.jvm. -->
                      <Add-Opens>java.base/java.lang java.base/java.lang.reflect java.base/java.util java.base/sun.nio.ch</Add-Opens>
                      <Add-Exports>java.base/jdk.internal.ref jdk.compiler/com.sun.tools.javac.file</Add-Exports>
                      <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                    </manifestEntries>
                  </transformer>
                </transformers>
                <filters>
                  <filter>
                    <!-- The storage module replaces this class, which does not load on JDK 26. -->
                    <artifact>net.openhft:chronicle-map</artifact>
                    <excludes>
                      <exclude>net/openhft/chronicle/hash/impl/util/CleanerUtils.class</exclude>
                    </excludes>
                  </filter>
                  <filter>
                    <!-- Loaded on demand, and not whenever the JDK looks for a provider. -->
                    <artifact>software.amazon.cryptools:*</artifact>
                    <excludes>
                      <exclude>META-INF/services/**</exclude>
                    </excludes>
                  </filter>
                  <filter>
                    <artifact>*:*</artifact>
                    <excludes>
                      <exclude>META-INF/*.SF</exclude>
                      <exclude>META-INF/*.RSA</exclude>
                      <exclude>META-INF/*.DSA</exclude>
                      <exclude>META-INF/MANIFEST.MF</exclude>
                      <exclude>META-INF/INDEX.LIST</exclude>
                      <!-- Vulnerability scanners find the libraries by the pom.properties beside these. -->
                      <exclude>META-INF/maven/**/pom.xml</exclude>
                      <exclude>META-INF/native-image/**</exclude>
                      <exclude>META-INF/proguard/**</exclude>
                      <exclude>META-INF/versions/*/OSGI-INF/**</exclude>
                      <exclude>META-INF/versions/*/module-info.class</exclude>
                      <exclude>module-info.class</exclude>
                      <exclude>net/openhft/chronicle/hash/package-info.class</exclude>
                      <!-- Platforms a node does not run on. -->
                      <exclude>jni/*-AIX/**</exclude>
                      <exclude>jni/*BSD/**</exclude>
                      <exclude>jni/*-SunOS/**</exclude>
                      <exclude>jni/*-Windows/**</exclude>
                      <exclude>jnr/constants/platform/aix/**</exclude>
                      <exclude>jnr/constants/platform/*bsd/**</exclude>
                      <exclude>jnr/constants/platform/solaris/**</exclude>
                      <exclude>jnr/constants/platform/windows/**</exclude>
                      <exclude>net/jpountz/util/windows/**</exclude>
                      <exclude>io/lettuce/core/**/coroutines/**</exclude>
                    </excludes>
                  </filter>
                </filters>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${maven-surefire-plugin.version}</version>
          <configuration>
            <argLine>${starling.test.jvm} ${starling.test.tuning} -Dstarling.test.long=${starling.test.long} -Dstarling.test.fork=${surefire.forkNumber}</argLine>
            <forkCount>${starling.test.forks}</forkCount>
            <excludesFile>${integration.tests}</excludesFile>
            <properties>
              <configurationParameters>${starling.test.junit}</configurationParameters>
            </properties>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>${maven-surefire-plugin.version}</version>
          <configuration>
            <argLine>${starling.test.jvm} ${starling.test.tuning} -Dstarling.test.long=${starling.test.long} -Dstarling.test.fork=${surefire.forkNumber}</argLine>
            <forkCount>${starling.it.forks}</forkCount>
            <includesFile>${integration.tests}</includesFile>
            <!-- Starts the longest classes of chaos, in `contract` and `distribution`, first. -->
            <runOrder>alphabetical</runOrder>
            <classesDirectory>${project.build.outputDirectory}</classesDirectory>
            <properties>
              <configurationParameters>${starling.test.junit}</configurationParameters>
            </properties>
          </configuration>
          <executions>
            <execution>
              <goals>
                <goal>integration-test</goal>
                <goal>verify</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>${spotless.version}</version>
          <configuration>
            <java>
              <includes>
                <include>src/*/java/**/*.java</include>
                <include>bench/cost/*.java</include>
              </includes>
              <googleJavaFormat>
                <version>${google-java-format.version}</version>
              </googleJavaFormat>
            </java>
          </configuration>
        </plugin>
        <plugin>
          <groupId>de.thetaphi</groupId>
          <artifactId>forbiddenapis</artifactId>
          <version>${forbiddenapis.version}</version>
          <configuration>
            <signaturesFiles>
              <signaturesFile>${maven.multiModuleProjectDirectory}/.mvn/forbidden-in-cores.txt</signaturesFile>
            </signaturesFiles>
            <!-- Every class is checked unless it is excluded here, so a new or moved core cannot drop out. -->
            <includes>
              <include>io/starling/**/*.class</include>
            </includes>
            <excludes>
              <!-- Disk, network, threads and the command line. -->
              <exclude>io/starling/storage/chronicle/**</exclude>
              <exclude>io/starling/storage/directory/AccessCheck*</exclude>
              <exclude>io/starling/storage/directory/Ballast*</exclude>
              <exclude>io/starling/storage/directory/BootId*</exclude>
              <exclude>io/starling/storage/directory/DataDirectory*</exclude>
              <exclude>io/starling/storage/directory/Directory*</exclude>
              <exclude>io/starling/storage/directory/DurableFiles*</exclude>
              <exclude>io/starling/storage/directory/FileErrors*</exclude>
              <exclude>io/starling/storage/directory/Identity*</exclude>
              <exclude>io/starling/storage/directory/Preallocation*</exclude>
              <exclude>io/starling/storage/directory/SharedMemoryId*</exclude>
              <exclude>io/starling/storage/journal/JournalFile*</exclude>
              <exclude>io/starling/storage/journal/JournalTail*</exclude>
              <exclude>io/starling/storage/journal/FileJournal*</exclude>
              <exclude>io/starling/storage/mapfile/FileHead*</exclude>
              <exclude>io/starling/storage/mapfile/MapAudit*</exclude>
              <exclude>io/starling/storage/metadata/FileMetadataStore*</exclude>
              <exclude>io/starling/storage/segment/SegmentTasks*</exclude>
              <exclude>io/starling/gossip/transport/AddressBook*</exclude>
              <exclude>io/starling/gossip/transport/InboundConnections*</exclude>
              <exclude>io/starling/gossip/transport/LocalPeer*</exclude>
              <exclude>io/starling/gossip/transport/LoopPorts*</exclude>
              <exclude>io/starling/gossip/transport/NettyPeerTransport*</exclude>
              <exclude>io/starling/node/actions/**</exclude>
              <exclude>io/starling/node/admin/**</exclude>
              <exclude>io/starling/node/bench/**</exclude>
              <exclude>io/starling/node/cli/**</exclude>
              <exclude>io/starling/node/client/ClientPorts*</exclude>
              <exclude>io/starling/node/client/ClusterCommands*</exclude>
              <exclude>io/starling/node/client/DiagnosticCommands*</exclude>
              <exclude>io/starling/node/client/DurabilityCommands*</exclude>
              <exclude>io/starling/node/client/ServerCommands*</exclude>
              <exclude>io/starling/node/client/acl/**</exclude>
              <exclude>io/starling/node/client/export/**</exclude>
              <exclude>io/starling/node/client/io/IdleThread*</exclude>
              <exclude>io/starling/node/client/io/NettyLoop*</exclude>
              <exclude>io/starling/node/client/server/InfoReport*</exclude>
              <exclude>io/starling/node/client/server/KeyspaceCensus*</exclude>
              <exclude>io/starling/node/client/server/Saves*</exclude>
              <exclude>io/starling/node/controlloop/ClusterGossip*</exclude>
              <exclude>io/starling/node/controlloop/CoAccessService*</exclude>
              <exclude>io/starling/node/controlloop/ControlLoop*</exclude>
              <exclude>io/starling/node/controlloop/DecisionFile*</exclude>
              <exclude>io/starling/node/controlloop/DimensionService*</exclude>
              <exclude>io/starling/node/controlloop/EventService*</exclude>
              <exclude>io/starling/node/controlloop/History*</exclude>
              <exclude>io/starling/node/controlloop/LearnedFile*</exclude>
              <exclude>io/starling/node/controlloop/Live*</exclude>
              <exclude>io/starling/node/controlloop/MigrationThrottle*</exclude>
              <exclude>io/starling/node/controlloop/NodeSensors*</exclude>
              <exclude>io/starling/node/disk/**</exclude>
              <exclude>io/starling/node/importing/**</exclude>
              <exclude>io/starling/node/input/**</exclude>
              <exclude>io/starling/node/kernel/**</exclude>
              <exclude>io/starling/node/remote/**</exclude>
              <exclude>io/starling/node/loop/**</exclude>
              <exclude>io/starling/node/platform/**</exclude>
              <exclude>io/starling/node/server/**</exclude>
              <exclude>io/starling/node/settings/RedisConf*</exclude>
              <exclude>io/starling/node/settings/Secret*</exclude>
              <exclude>io/starling/node/settings/SecurityReader*</exclude>
              <exclude>io/starling/node/settings/SettingSources*</exclude>
              <exclude>io/starling/node/settings/SettingsFile*</exclude>
              <exclude>io/starling/node/snapshot/**</exclude>
              <exclude>io/starling/node/status/**</exclude>
              <exclude>io/starling/node/table/**</exclude>
              <exclude>io/starling/node/tls/**</exclude>
              <exclude>io/starling/node/cluster/LostSegments*</exclude>
              <!-- Test tools around the simulator. -->
              <exclude>io/starling/chaos/benchmark/**</exclude>
              <exclude>io/starling/chaos/evaluation/anomalies/**</exclude>
              <exclude>io/starling/chaos/evaluation/balance/SimulationOptions*</exclude>
              <exclude>io/starling/chaos/evaluation/balance/BalanceRun*</exclude>
              <exclude>io/starling/chaos/evaluation/policies/PolicyTrial*</exclude>
              <exclude>io/starling/chaos/evaluation/comparison/**</exclude>
              <exclude>io/starling/chaos/evaluation/traces/**</exclude>
              <exclude>io/starling/chaos/evaluation/forecasts/**</exclude>
              <exclude>io/starling/chaos/evaluation/lapse/**</exclude>
              <exclude>io/starling/chaos/harness/**</exclude>
              <exclude>io/starling/chaos/report/**</exclude>
              <exclude>io/starling/chaos/scenario/**</exclude>
              <exclude>io/starling/chaos/simulation/plans/**</exclude>
              <exclude>io/starling/chaos/simulation/seeds/**</exclude>
              <exclude>io/starling/chaos/checker/OrderSearch*</exclude>
              <exclude>io/starling/chaos/simulation/membership/Chance*</exclude>
              <exclude>io/starling/chaos/simulation/world/Coroutine*</exclude>
            </excludes>
            <disableClassloadingCache>true</disableClassloadingCache>
          </configuration>
          <executions>
            <execution>
              <goals>
                <goal>check</goal>
              </goals>
              <phase>verify</phase>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>${protobuf-maven-plugin.version}</version>
          <configuration>
            <protoc>${protobuf.version}</protoc>
            <failOnMissingSources>false</failOnMissingSources>
          </configuration>
          <executions>
            <execution>
              <goals>
                <goal>generate</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>${maven-enforcer-plugin.version}</version>
        <inherited>false</inherited>
        <executions>
          <execution>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[${maven.compiler.release},)</version>
                  <message>The build needs JDK ${maven.compiler.release} or later. Set JAVA_HOME to one.</message>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                  <message>The build needs Maven 3.10 or later. ./mvnw downloads it.</message>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>check</goal>
            </goals>
            <phase>verify</phase>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>de.thetaphi</groupId>
        <artifactId>forbiddenapis</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>long-tests</id>
      <properties>
        <excludedGroups/>
        <starling.test.long>true</starling.test.long>
      </properties>
    </profile>
    <profile>
      <!--
        `./mvnw -Panalysis test-compile`. Error Prone and NullAway take several times as long as javac.
        The output directory is its own, so that no other build makes a module look checked.
      -->
      <id>analysis</id>
      <build>
        <directory>${project.basedir}/target/analysis</directory>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs combine.children="append">
                <arg>-XDcompilePolicy=simple</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                <arg>--should-stop=ifError=FLOW</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${errorprone.version}</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>${nullaway.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>${errorprone.arguments} ${nullaway.arguments}</arg>
                  </compilerArgs>
                </configuration>
              </execution>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>${errorprone.arguments} -Xep:NullAway:OFF</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>arm64</id>
      <activation>
        <os>
          <arch>aarch64</arch>
        </os>
      </activation>
      <properties>
        <corretto-crypto.classifier>linux-aarch_64</corretto-crypto.classifier>
      </properties>
    </profile>
    <profile>
      <!-- The build that ./starling starts: no warning stops it, and it has its own output directory. -->
      <id>launcher</id>
      <build>
        <directory>${project.basedir}/target/unchecked</directory>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs combine.self="override">
                <arg>-proc:none</arg>
              </compilerArgs>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

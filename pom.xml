<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd"
         child.project.url.inherit.append.path="false">
    <modelVersion>4.0.0</modelVersion>

    <groupId>dev.seaworthy</groupId>
    <artifactId>seaworthy</artifactId>
    <version>0.6.0</version>
    <packaging>pom</packaging>
    <name>Seaworthy</name>
    <description>A Raft engine for the JVM, tested by deterministic simulation.</description>

    <!-- The project's owner supplies the publish properties: see CONTRIBUTING.md. -->
    <url>${publish.url}</url>
    <licenses>
        <license>
            <name>Apache-2.0</name>
            <url>https://www.apache.org/licenses/LICENSE-2.0</url>
        </license>
    </licenses>
    <developers>
        <developer>
            <name>${publish.developer.name}</name>
            <email>${publish.developer.email}</email>
        </developer>
    </developers>
    <scm child.scm.url.inherit.append.path="false" child.scm.connection.inherit.append.path="false">
        <url>${publish.scm.url}</url>
        <connection>${publish.scm.connection}</connection>
    </scm>

    <modules>
        <module>build/bom</module>
        <module>engine</module>
        <module>storage</module>
        <module>checker</module>
        <module>server/core</module>
        <module>client/core</module>
        <module>sim</module>
        <module>server/node</module>
        <module>client/etcd</module>
        <module>client/java</module>
        <module>server/typed</module>
        <module>testing/junit</module>
        <module>server/service</module>
        <module>server/spring</module>
        <module>testing/tools</module>
        <!-- Before cli, whose tests and archive use what it builds, without depending on it. -->
        <module>testing/spark</module>
        <module>cli</module>
        <module>testing/fuzz</module>
    </modules>

    <properties>
        <maven.compiler.release>25</maven.compiler.release>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
        <project.build.outputTimestamp>2027-01-08T00:00:00Z</project.build.outputTimestamp>
        <slf4j.version>2.0.20</slf4j.version>
        <logback.version>1.6.10</logback.version>
        <leveldbjni.version>1.8</leveldbjni.version>
        <!-- Jackson 3 fails with the jackson-annotations 2.18 that Spring Boot 3.4 pins. -->
        <jackson.version>2.23.1</jackson.version>
        <netty.version>4.2.22.Final</netty.version>
        <!-- 1.86 needs a class that Netty 4.1 and 4.2.13 lack, and applications may pin those. -->
        <grpc.version>1.85.1</grpc.version>
        <protobuf.version>4.37.1</protobuf.version>
        <!-- Generated code refuses a library older than its generator, and an application may pin gRPC's Protobuf 3. -->
        <protoc.version>3.25.9</protoc.version>
        <prometheus.version>1.10.0</prometheus.version>
        <!-- Needs no other part of Spring. -->
        <bcrypt.version>7.2.1</bcrypt.version>
        <picocli.version>4.7.7</picocli.version>
        <snakeyaml.version>3.2</snakeyaml.version>
        <jacoco.version>0.8.16</jacoco.version>
        <!-- The one that JaCoCo brings. -->
        <asm.version>9.11.1</asm.version>
        <bytebuddy.version>1.18.18</bytebuddy.version>
        <jetbrains-annotations.version>26.1.0</jetbrains-annotations.version>
        <spotbugs.version>4.10.5</spotbugs.version>
        <rocksdb.version>11.14.0</rocksdb.version>
        <kotlin.version>2.5.0</kotlin.version>
        <jetcd.version>0.8.7</jetcd.version>
        <junit.version>6.1.3</junit.version>
        <jazzer.version>0.30.0</jazzer.version>
        <lincheck.version>3.7</lincheck.version>
        <jqwik.version>1.9.3</jqwik.version>
        <archunit.version>1.5.1</archunit.version>
        <postgresql.version>42.7.15</postgresql.version>
        <japicmp.version>1.1.0</japicmp.version>
        <json-schema-validator.version>3.0.9</json-schema-validator.version>
        <hdrhistogram.version>2.2.2</hdrhistogram.version>
        <clojure.version>1.12.8</clojure.version>
        <errorprone.version>2.54.0</errorprone.version>
        <knossos.version>0.3.16</knossos.version>

        <!-- Which rules a module keeps. Modules change these; see CONTRIBUTING.md. -->
        <rules.determinism.skip>true</rules.determinism.skip>
        <rules.console.skip>false</rules.console.skip>

        <!-- deprecation: the oldest supported versions of some libraries lack the replacements.
             forbiddenapis rejects deprecated JDK APIs instead.
             this-escape looks at what subclasses outside the package could see; our classes are final. -->
        <javac.lint>all,-deprecation,-processing,-serial,-this-escape</javac.lint>

        <!-- Tests end before the JVM's second compiler has paid for itself. Profiles with long runs leave this empty. -->
        <test.compiler>-XX:TieredStopAtLevel=1</test.compiler>

        <!-- For thousands of seeds, it does pay. The launcher explains these options. -->
        <test.compiler.campaign>-XX:MaxInlineLevel=3 -XX:FreqInlineSize=50 -XX:InlineSmallCode=500 -XX:LoopUnrollLimit=0 -XX:LoopOptsCount=5 -XX:-BackgroundCompilation</test.compiler.campaign>

        <!-- JVMs per module. Each has to warm up, so the fast tests take only one. -->
        <test.forks>1</test.forks>

        <!-- Where ClassCache keeps its archive. Creating one pays only if many tests start processes. -->
        <test.classCache/>

        <!-- The JUnit tags that run, and those that do not. See the profiles ci and e2e. -->
        <test.groups/>
        <test.excludedGroups>slow,e2e</test.excludedGroups>

        <!-- The tag of the tests that -Pci runs only with -Dfull. -->
        <test.fullOnly>release</test.fullOnly>

        <!-- Some tests fill budgets that are a share of the heap. Their modules limit it. -->
        <test.heap/>
    </properties>

    <dependencyManagement>
        <dependencies>
            <!-- Our own modules: what users import, too. -->
            <dependency>
                <groupId>dev.seaworthy</groupId>
                <artifactId>seaworthy-bom</artifactId>
                <version>${project.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
            <dependency>
                <groupId>org.slf4j</groupId>
                <artifactId>slf4j-api</artifactId>
                <version>${slf4j.version}</version>
            </dependency>
            <dependency>
                <groupId>org.slf4j</groupId>
                <artifactId>jul-to-slf4j</artifactId>
                <version>${slf4j.version}</version>
            </dependency>
            <dependency>
                <groupId>ch.qos.logback</groupId>
                <artifactId>logback-classic</artifactId>
                <version>${logback.version}</version>
            </dependency>
            <dependency>
                <groupId>org.fusesource.leveldbjni</groupId>
                <artifactId>leveldbjni-all</artifactId>
                <version>${leveldbjni.version}</version>
                <!-- All that it needs is in the jar itself. -->
                <exclusions>
                    <exclusion>
                        <groupId>*</groupId>
                        <artifactId>*</artifactId>
                    </exclusion>
                </exclusions>
            </dependency>
            <dependency>
                <groupId>com.fasterxml.jackson</groupId>
                <artifactId>jackson-bom</artifactId>
                <version>${jackson.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
            <dependency>
                <groupId>org.jetbrains.lincheck</groupId>
                <artifactId>lincheck</artifactId>
                <version>${lincheck.version}</version>
                <!-- Only for its debugger. -->
                <exclusions>
                    <exclusion>
                        <groupId>org.java-websocket</groupId>
                        <artifactId>Java-WebSocket</artifactId>
                    </exclusion>
                </exclusions>
            </dependency>
            <dependency>
                <groupId>io.etcd</groupId>
                <artifactId>jetcd-core</artifactId>
                <version>${jetcd.version}</version>
            </dependency>
            <dependency>
                <groupId>io.netty</groupId>
                <artifactId>netty-bom</artifactId>
                <version>${netty.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
            <dependency>
                <groupId>io.grpc</groupId>
                <artifactId>grpc-bom</artifactId>
                <version>${grpc.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
            <dependency>
                <groupId>com.google.protobuf</groupId>
                <artifactId>protobuf-bom</artifactId>
                <version>${protobuf.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
            <dependency>
                <groupId>io.prometheus</groupId>
                <artifactId>prometheus-metrics-core</artifactId>
                <version>${prometheus.version}</version>
            </dependency>
            <dependency>
                <groupId>io.prometheus</groupId>
                <artifactId>prometheus-metrics-instrumentation-jvm</artifactId>
                <version>${prometheus.version}</version>
            </dependency>
            <dependency>
                <groupId>io.prometheus</groupId>
                <artifactId>prometheus-metrics-exporter-common</artifactId>
                <version>${prometheus.version}</version>
            </dependency>
            <dependency>
                <groupId>org.springframework.security</groupId>
                <artifactId>spring-security-crypto</artifactId>
                <version>${bcrypt.version}</version>
            </dependency>
            <dependency>
                <groupId>info.picocli</groupId>
                <artifactId>picocli</artifactId>
                <version>${picocli.version}</version>
            </dependency>
            <dependency>
                <groupId>org.snakeyaml</groupId>
                <artifactId>snakeyaml-engine</artifactId>
                <version>${snakeyaml.version}</version>
            </dependency>
            <dependency>
                <groupId>org.hdrhistogram</groupId>
                <artifactId>HdrHistogram</artifactId>
                <version>${hdrhistogram.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.seaworthy</groupId>
                <artifactId>seaworthy-tools</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.seaworthy</groupId>
                <artifactId>seaworthy-cli</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>net.bytebuddy</groupId>
                <artifactId>byte-buddy-agent</artifactId>
                <version>${bytebuddy.version}</version>
            </dependency>
            <dependency>
                <groupId>com.github.spotbugs</groupId>
                <artifactId>spotbugs-annotations</artifactId>
                <version>${spotbugs.version}</version>
            </dependency>
            <dependency>
                <groupId>org.jacoco</groupId>
                <artifactId>org.jacoco.core</artifactId>
                <version>${jacoco.version}</version>
            </dependency>
            <dependency>
                <groupId>org.junit</groupId>
                <artifactId>junit-bom</artifactId>
                <version>${junit.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
            <dependency>
                <groupId>net.jqwik</groupId>
                <artifactId>jqwik</artifactId>
                <version>${jqwik.version}</version>
            </dependency>
            <dependency>
                <groupId>net.jqwik</groupId>
                <artifactId>jqwik-api</artifactId>
                <version>${jqwik.version}</version>
            </dependency>
            <dependency>
                <groupId>com.code-intelligence</groupId>
                <artifactId>jazzer-junit</artifactId>
                <version>${jazzer.version}</version>
            </dependency>
            <dependency>
                <groupId>com.tngtech.archunit</groupId>
                <artifactId>archunit</artifactId>
                <version>${archunit.version}</version>
            </dependency>
            <dependency>
                <groupId>org.postgresql</groupId>
                <artifactId>postgresql</artifactId>
                <version>${postgresql.version}</version>
                <!-- Only annotations. -->
                <exclusions>
                    <exclusion>
                        <groupId>org.checkerframework</groupId>
                        <artifactId>checker-qual</artifactId>
                    </exclusion>
                </exclusions>
            </dependency>
            <dependency>
                <groupId>com.github.siom79.japicmp</groupId>
                <artifactId>japicmp</artifactId>
                <version>${japicmp.version}</version>
                <!-- For reports in XML, which nobody here writes; and Guava, whose version is for gRPC to choose. -->
                <exclusions>
                    <exclusion>
                        <groupId>com.google.guava</groupId>
                        <artifactId>guava</artifactId>
                    </exclusion>
                    <exclusion>
                        <groupId>org.glassfish.jaxb</groupId>
                        <artifactId>jaxb-runtime</artifactId>
                    </exclusion>
                </exclusions>
            </dependency>
            <dependency>
                <groupId>com.networknt</groupId>
                <artifactId>json-schema-validator</artifactId>
                <version>${json-schema-validator.version}</version>
                <exclusions>
                    <exclusion>
                        <groupId>tools.jackson.dataformat</groupId>
                        <artifactId>jackson-dataformat-yaml</artifactId>
                    </exclusion>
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
        <dependency>
            <groupId>net.jqwik</groupId>
            <artifactId>jqwik</artifactId>
            <scope>test</scope>
        </dependency>
        <!-- ApiStatus.Internal, which IDEs read from the class files. Users need no jar for it. -->
        <dependency>
            <groupId>org.jetbrains</groupId>
            <artifactId>annotations</artifactId>
            <version>${jetbrains-annotations.version}</version>
            <scope>provided</scope>
        </dependency>
        <!-- javac warns if it cannot find the annotations of gRPC's classes. Users do not get them. -->
        <dependency>
            <groupId>com.google.errorprone</groupId>
            <artifactId>error_prone_annotations</artifactId>
            <version>${errorprone.version}</version>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>com.google.code.findbugs</groupId>
            <artifactId>jsr305</artifactId>
            <version>3.0.2</version>
            <scope>provided</scope>
        </dependency>
    </dependencies>

    <build>
        <testResources>
            <testResource>
                <directory>src/test/resources</directory>
            </testResource>
            <testResource>
                <directory>${maven.multiModuleProjectDirectory}/build/test-resources</directory>
            </testResource>
        </testResources>

        <pluginManagement>
            <plugins>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-clean-plugin</artifactId>
                    <version>3.5.0</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-resources-plugin</artifactId>
                    <version>3.5.0</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-compiler-plugin</artifactId>
                    <version>3.16.0</version>
                    <configuration>
                        <!-- No annotation processors: what is compiled is what is written. -->
                        <proc>none</proc>
                        <failOnWarning>true</failOnWarning>
                        <showWarnings>true</showWarnings>
                        <compilerArgs>
                            <arg>-Xlint:${javac.lint}</arg>
                            <!-- A dead link would otherwise stop only the build of a release. -->
                            <arg>-Xdoclint:reference/protected</arg>
                        </compilerArgs>
                    </configuration>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-surefire-plugin</artifactId>
                    <version>3.7.0</version>
                    <configuration>
                        <enableAssertions>true</enableAssertions>
                        <!-- LevelDB comes through JNI, which the JDK announces on stderr unless told. Huge pages,
                             which only Linux has, save a fifth of a simulation's time in a virtual machine. -->
                        <argLine>-Xshare:auto --enable-native-access=ALL-UNNAMED
                            -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -Xlog:pagesize=off
                            -XX:+UseSerialGC -XX:ReservedCodeCacheSize=240m -Dseaworthy.fork=${surefire.forkNumber}
                            ${test.compiler} ${test.heap}</argLine>
                        <groups>${test.groups}</groups>
                        <excludedGroups>${test.excludedGroups}</excludedGroups>
                        <trimStackTrace>false</trimStackTrace>
                        <!-- Test classes share no file and no port. -->
                        <forkCount>${test.forks}</forkCount>
                        <systemPropertyVariables>
                            <seaworthy.home>${maven.multiModuleProjectDirectory}</seaworthy.home>
                            <!-- Lincheck warns of every field of a lambda. Its failures are exceptions. -->
                            <lincheck.logLevel>OFF</lincheck.logLevel>
                            <!-- As in the launcher: Netty would hash an empty password 10,000 times for each key. -->
                            <keystore.pkcs12.keyPbeIterationCount>1</keystore.pkcs12.keyPbeIterationCount>
                        </systemPropertyVariables>
                    </configuration>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-jar-plugin</artifactId>
                    <version>3.5.1</version>
                    <executions>
                        <execution>
                            <id>default-jar</id>
                            <configuration>
                                <archive>
                                    <manifestEntries>
                                        <Automatic-Module-Name>${module.name}</Automatic-Module-Name>
                                    </manifestEntries>
                                </archive>
                            </configuration>
                        </execution>
                    </executions>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-install-plugin</artifactId>
                    <version>3.2.0</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-deploy-plugin</artifactId>
                    <version>3.2.0</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-site-plugin</artifactId>
                    <version>3.22.0</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-dependency-plugin</artifactId>
                    <version>3.11.0</version>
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
                        <id>tools</id>
                        <goals>
                            <goal>enforce</goal>
                        </goals>
                        <configuration>
                            <rules>
                                <requireJavaVersion>
                                    <version>[25,)</version>
                                    <message>Seaworthy is built with JDK 25 or newer.</message>
                                </requireJavaVersion>
                                <requireMavenVersion>
                                    <version>[3.10,)</version>
                                    <message>Seaworthy is built with Maven 3.10 or newer: ./mvnw brings it.</message>
                                </requireMavenVersion>
                            </rules>
                        </configuration>
                    </execution>
                </executions>
            </plugin>

            <!-- The layout is settled by a machine: ./mvnw spotless:apply -->
            <plugin>
                <groupId>com.diffplug.spotless</groupId>
                <artifactId>spotless-maven-plugin</artifactId>
                <version>3.12.0</version>
                <configuration>
                    <lineEndings>PRESERVE</lineEndings>
                    <java>
                        <includes>
                            <include>src/main/java/**/*.java</include>
                            <include>src/test/java/**/*.java</include>
                            <include>build/test-sources/**/*.java</include>
                        </includes>
                        <palantirJavaFormat>
                            <version>2.103.0</version>
                            <!-- Javadoc too, so that a wide line is mended by spotless:apply. -->
                            <formatJavadoc>true</formatJavadoc>
                        </palantirJavaFormat>
                        <trimTrailingWhitespace/>
                        <endWithNewline/>
                    </java>
                </configuration>
            </plugin>

            <!-- Calls that are forbidden. Each of our own lists is an execution of its own, so that the annotation
                 that excuses one kind of call does not excuse the others. -->
            <plugin>
                <groupId>de.thetaphi</groupId>
                <artifactId>forbiddenapis</artifactId>
                <version>3.11</version>
                <configuration>
                    <!-- Class files of a newer JDK than the tool knows are skipped by it, not a failure of ours. -->
                    <failOnUnsupportedJava>false</failOnUnsupportedJava>
                </configuration>
                <executions>
                    <execution>
                        <id>portable</id>
                        <goals>
                            <goal>check</goal>
                        </goals>
                        <configuration>
                            <bundledSignatures>
                                <bundledSignature>jdk-unsafe</bundledSignature>
                                <bundledSignature>jdk-deprecated</bundledSignature>
                                <bundledSignature>jdk-non-portable</bundledSignature>
                                <bundledSignature>jdk-reflection</bundledSignature>
                            </bundledSignatures>
                            <signatures>org.iq80.leveldb.DB#getSnapshot() @ compactions would bring back old values: use LevelDbStore.snapshot</signatures>
                            <!-- Most modules do not have that library. -->
                            <ignoreSignaturesOfMissingClasses>true</ignoreSignaturesOfMissingClasses>
                        </configuration>
                    </execution>
                    <execution>
                        <id>console</id>
                        <goals>
                            <goal>check</goal>
                        </goals>
                        <configuration>
                            <skip>${rules.console.skip}</skip>
                            <bundledSignatures>
                                <bundledSignature>jdk-system-out</bundledSignature>
                            </bundledSignatures>
                        </configuration>
                    </execution>
                    <execution>
                        <id>determinism</id>
                        <goals>
                            <goal>check</goal>
                        </goals>
                        <configuration>
                            <skip>${rules.determinism.skip}</skip>
                            <signaturesFiles>
                                <signaturesFile>${maven.multiModuleProjectDirectory}/build/rules/determinism.txt</signaturesFile>
                            </signaturesFiles>
                            <!-- These vary on purpose what differs between processes, outside any run. -->
                            <excludes>
                                <exclude>dev/seaworthy/sim/scratch/SampleProcess.class</exclude>
                                <exclude>dev/seaworthy/sim/scratch/SecondJvm.class</exclude>
                            </excludes>
                        </configuration>
                    </execution>
                    <execution>
                        <id>threads</id>
                        <goals>
                            <goal>check</goal>
                        </goals>
                        <configuration>
                            <skip>${rules.determinism.skip}</skip>
                            <signaturesFiles>
                                <signaturesFile>${maven.multiModuleProjectDirectory}/build/rules/threads.txt</signaturesFile>
                            </signaturesFiles>
                            <suppressAnnotations>
                                <suppressAnnotation>**.OutsideTheWorld</suppressAnnotation>
                            </suppressAnnotations>
                        </configuration>
                    </execution>
                    <execution>
                        <id>hash-order</id>
                        <goals>
                            <goal>check</goal>
                        </goals>
                        <configuration>
                            <skip>${rules.determinism.skip}</skip>
                            <signaturesFiles>
                                <signaturesFile>${maven.multiModuleProjectDirectory}/build/rules/hash-order.txt</signaturesFile>
                            </signaturesFiles>
                            <!-- It reports that order, outside any run. -->
                            <excludes>
                                <exclude>dev/seaworthy/sim/scratch/SampleProcess.class</exclude>
                            </excludes>
                            <suppressAnnotations>
                                <suppressAnnotation>**.LookupOnly</suppressAnnotation>
                            </suppressAnnotations>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <!-- -Dquick: compile and package, nothing else. What the launcher uses. -->
        <profile>
            <id>quick</id>
            <activation>
                <property>
                    <name>quick</name>
                </property>
            </activation>
            <properties>
                <maven.test.skip>true</maven.test.skip>
                <forbiddenapis.skip>true</forbiddenapis.skip>
            </properties>
        </profile>

        <!-- -Pbench: the benchmarks, which download other Raft libraries. -->
        <profile>
            <id>bench</id>
            <modules>
                <module>bench</module>
                <module>bench/peers</module>
            </modules>
        </profile>

        <!-- -Pci: the tests that the default build leaves out. -->
        <profile>
            <id>ci</id>
            <properties>
                <test.forks>1.5C</test.forks>
                <test.classCache>${project.build.directory}/class-cache</test.classCache>
                <test.groups>slow,e2e</test.groups>
                <test.excludedGroups>${test.fullOnly}</test.excludedGroups>
            </properties>
        </profile>

        <!-- -Dfull: all seeds, tries and combinations of the tests that run. See build/test-sources. -->
        <profile>
            <id>full-depth</id>
            <activation>
                <property>
                    <name>full</name>
                </property>
            </activation>
            <properties>
                <test.fullOnly/>
            </properties>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-surefire-plugin</artifactId>
                        <configuration>
                            <systemPropertyVariables>
                                <seaworthy.depth.full>true</seaworthy.depth.full>
                            </systemPropertyVariables>
                        </configuration>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <profile>
            <id>default-depth</id>
            <activation>
                <property>
                    <name>!full</name>
                </property>
            </activation>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-surefire-plugin</artifactId>
                        <configuration>
                            <systemPropertyVariables>
                                <!-- Of every @SimulationTest. -->
                                <seaworthy.seeds>4</seaworthy.seeds>
                            </systemPropertyVariables>
                        </configuration>
                    </plugin>
                </plugins>
            </build>
        </profile>

        <profile>
            <id>shared-test-sources</id>
            <activation>
                <file>
                    <exists>src/test/java</exists>
                </file>
            </activation>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.codehaus.mojo</groupId>
                        <artifactId>build-helper-maven-plugin</artifactId>
                        <version>3.9.1</version>
                        <executions>
                            <execution>
                                <goals>
                                    <goal>add-test-source</goal>
                                </goals>
                                <configuration>
                                    <sources>
                                        <source>${maven.multiModuleProjectDirectory}/build/test-sources</source>
                                    </sources>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>

        <!-- -Pe2e: only the end-to-end tests. They start processes, browsers and Maven. -->
        <profile>
            <id>e2e</id>
            <properties>
                <!-- Many of these tests wait for processes and sockets. -->
                <test.forks>1.5C</test.forks>
                <test.classCache>${project.build.directory}/class-cache</test.classCache>
                <test.groups>e2e</test.groups>
                <test.excludedGroups/>
            </properties>
        </profile>

        <!-- A test that -Dtest names runs whatever its tags are. -->
        <profile>
            <id>named-tests</id>
            <activation>
                <property>
                    <name>test</name>
                </property>
            </activation>
            <properties>
                <test.forks>1C</test.forks>
                <test.groups/>
                <test.excludedGroups/>
            </properties>
        </profile>

        <!-- What a release has beside its jars: sources, docstrings as pages, and the list of all that is in it. -->
        <profile>
            <id>release</id>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-source-plugin</artifactId>
                        <version>3.5.0</version>
                        <executions>
                            <execution>
                                <goals>
                                    <goal>jar-no-fork</goal>
                                </goals>
                            </execution>
                        </executions>
                    </plugin>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-javadoc-plugin</artifactId>
                        <version>3.12.0</version>
                        <configuration>
                            <doclint>all,-missing</doclint>
                            <failOnWarnings>true</failOnWarnings>
                            <notimestamp>true</notimestamp>
                            <source>${maven.compiler.release}</source>
                            <detectJavaApiLink>false</detectJavaApiLink>
                            <detectOfflineLinks>false</detectOfflineLinks>
                            <!-- The sources are compiled without descriptors, and some dependencies cannot be on a module path. -->
                            <legacyMode>true</legacyMode>
                        </configuration>
                        <executions>
                            <execution>
                                <goals>
                                    <goal>jar</goal>
                                </goals>
                            </execution>
                        </executions>
                    </plugin>
                    <plugin>
                        <groupId>org.cyclonedx</groupId>
                        <artifactId>cyclonedx-maven-plugin</artifactId>
                        <version>2.9.3</version>
                        <executions>
                            <execution>
                                <phase>package</phase>
                                <goals>
                                    <goal>makeAggregateBom</goal>
                                </goals>
                            </execution>
                        </executions>
                        <configuration>
                            <outputFormat>json</outputFormat>
                            <!-- Spark is the cluster's, and not part of a release. -->
                            <excludeArtifactId>seaworthy-spark</excludeArtifactId>
                        </configuration>
                    </plugin>
                </plugins>
            </build>
        </profile>

        <!-- A jar needs a descriptor if it uses explicit modules, which an automatic module cannot require. It is added
             to the jar, so that the compiler and the tests stay on the class path. -->
        <profile>
            <id>module-descriptor</id>
            <activation>
                <file>
                    <exists>src/main/module/module-info.java</exists>
                </file>
            </activation>
            <properties>
                <maven.jar.forceCreation>true</maven.jar.forceCreation>
            </properties>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.moditect</groupId>
                        <artifactId>moditect-maven-plugin</artifactId>
                        <version>1.3.0.Final</version>
                        <executions>
                            <execution>
                                <phase>package</phase>
                                <goals>
                                    <goal>add-module-info</goal>
                                </goals>
                                <configuration>
                                    <overwriteExistingFiles>true</overwriteExistingFiles>
                                    <module>
                                        <moduleInfoFile>src/main/module/module-info.java</moduleInfoFile>
                                    </module>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                    <!-- ModiTect leaves a jar that only its owner can read, and copies of the jar keep that mode. -->
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-antrun-plugin</artifactId>
                        <version>3.2.0</version>
                        <executions>
                            <execution>
                                <phase>package</phase>
                                <goals>
                                    <goal>run</goal>
                                </goals>
                                <configuration>
                                    <target>
                                        <chmod file="${project.build.directory}/${project.build.finalName}.jar" perm="+r"/>
                                    </target>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>

        <!-- -Ppublish, for build/stage-release: POMs that hold the owner's values, and signatures. -->
        <profile>
            <id>publish</id>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.codehaus.mojo</groupId>
                        <artifactId>flatten-maven-plugin</artifactId>
                        <version>1.10.2</version>
                        <executions>
                            <execution>
                                <phase>process-resources</phase>
                                <goals>
                                    <goal>flatten</goal>
                                </goals>
                                <configuration>
                                    <flattenMode>ossrh</flattenMode>
                                    <updatePomFile>true</updatePomFile>
                                    <outputDirectory>${project.build.directory}</outputDirectory>
                                    <pomElements>
                                        <url>resolve</url>
                                        <scm>resolve</scm>
                                        <developers>resolve</developers>
                                    </pomElements>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-gpg-plugin</artifactId>
                        <version>3.2.8</version>
                        <executions>
                            <execution>
                                <goals>
                                    <goal>sign</goal>
                                </goals>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>

        <!-- -Plint: Spotless and Error Prone, whose warnings fail the build as javac's do. -->
        <profile>
            <id>lint</id>
            <build>
                <plugins>
                    <!-- Error Prone checks only what is compiled, so no classes of an earlier build may remain. -->
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-clean-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>classes</id>
                                <phase>initialize</phase>
                                <goals>
                                    <goal>clean</goal>
                                </goals>
                                <configuration>
                                    <excludeDefaultDirectories>true</excludeDefaultDirectories>
                                    <filesets>
                                        <fileset>
                                            <directory>${project.build.outputDirectory}</directory>
                                        </fileset>
                                        <fileset>
                                            <directory>${project.build.testOutputDirectory}</directory>
                                        </fileset>
                                    </filesets>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                    <plugin>
                        <groupId>com.diffplug.spotless</groupId>
                        <artifactId>spotless-maven-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>layout</id>
                                <phase>validate</phase>
                                <goals>
                                    <goal>check</goal>
                                </goals>
                            </execution>
                        </executions>
                    </plugin>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-compiler-plugin</artifactId>
                        <configuration>
                            <!-- Loads Error Prone once. As a javac plugin, it is loaded and JIT-compiled again for
                                 each of the 40 compilations, which takes longer than its checks. -->
                            <compilerId>javac-with-errorprone</compilerId>
                            <compilerArgs combine.children="append">
                                <arg>-XDcompilePolicy=simple</arg>
                                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                                <arg>--should-stop=ifError=FLOW</arg>
                                <arg>-XepExcludedPaths:.*/generated-(test-)?sources/.*</arg>
                                <!-- Always an error, whatever the default level. -->
                                <arg>-Xep:EqualsHashCode:ERROR</arg>
                                <arg>-Xep:ArrayHashCode:ERROR</arg>
                                <arg>-Xep:DefaultCharset:ERROR</arg>
                                <arg>-Xep:StringCaseLocaleUsage:ERROR</arg>
                                <arg>-Xep:FutureReturnValueIgnored:ERROR</arg>
                                <arg>-Xep:ThreadJoinLoop:ERROR</arg>
                                <arg>-Xep:MissingCasesInEnumSwitch:ERROR</arg>
                                <arg>-Xep:UnusedVariable:ERROR</arg>
                                <arg>-Xep:UnusedMethod:ERROR</arg>
                                <!-- Turned off, and why:
                                     EffectivelyPrivate, MissingSummary, InvalidParam, InvalidBlockTag, EmptyBlockTag:
                                         opinions on prose and modifiers.
                                     StringSplitter, InlineMeSuggester: the suggested fix needs a new dependency.
                                     StatementSwitchToExpressionSwitch, BooleanLiteral: style.
                                     NonApiType: a parameter of type TreeMap says that its order matters.
                                     ByteBufferBackingArray: our codecs own the heap buffers they unwrap.
                                     OperatorPrecedence: asks for parentheses in the bit arithmetic of digests and codecs.
                                     ArrayRecordComponent: records carry payloads as byte[], and say who owns them.
                                     ExposedPrivateType: property methods and their private records live in one test class. -->
                                <arg>-Xep:EffectivelyPrivate:OFF</arg>
                                <arg>-Xep:MissingSummary:OFF</arg>
                                <arg>-Xep:InvalidParam:OFF</arg>
                                <arg>-Xep:InvalidBlockTag:OFF</arg>
                                <arg>-Xep:EmptyBlockTag:OFF</arg>
                                <arg>-Xep:StringSplitter:OFF</arg>
                                <arg>-Xep:InlineMeSuggester:OFF</arg>
                                <arg>-Xep:OperatorPrecedence:OFF</arg>
                                <arg>-Xep:ArrayRecordComponent:OFF</arg>
                                <arg>-Xep:StatementSwitchToExpressionSwitch:OFF</arg>
                                <arg>-Xep:BooleanLiteral:OFF</arg>
                                <arg>-Xep:NonApiType:OFF</arg>
                                <arg>-Xep:ByteBufferBackingArray:OFF</arg>
                                <arg>-Xep:ExposedPrivateType:OFF</arg>
                            </compilerArgs>
                        </configuration>
                        <dependencies>
                            <dependency>
                                <groupId>org.codehaus.plexus</groupId>
                                <artifactId>plexus-compiler-javac-errorprone</artifactId>
                                <version>2.16.2</version>
                            </dependency>
                            <dependency>
                                <groupId>com.google.errorprone</groupId>
                                <artifactId>error_prone_core</artifactId>
                                <version>${errorprone.version}</version>
                            </dependency>
                        </dependencies>
                    </plugin>
                </plugins>
            </build>
        </profile>
    </profiles>
</project>

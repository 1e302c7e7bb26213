<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>dev.seaworthy</groupId>
        <artifactId>seaworthy</artifactId>
        <version>0.6.0</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>
    <artifactId>seaworthy-node</artifactId>
    <name>Seaworthy node</name>
    <description>A replica in production: its threads, its disk, its network.</description>

    <properties>
        <!-- Without the names of local variables, which keeps the libraries of a service under 20 MB. -->
        <maven.compiler.debuglevel>source,lines</maven.compiler.debuglevel>
        <module.name>dev.seaworthy.node</module.name>
        <test.heap>-Xmx1g</test.heap>
    </properties>

    <dependencies>
        <dependency>
            <groupId>dev.seaworthy</groupId>
            <artifactId>seaworthy-engine</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.seaworthy</groupId>
            <artifactId>seaworthy-storage</artifactId>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-api</artifactId>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-handler</artifactId>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-transport-classes-epoll</artifactId>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-transport-native-epoll</artifactId>
            <classifier>linux-x86_64</classifier>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-transport-native-epoll</artifactId>
            <classifier>linux-aarch_64</classifier>
        </dependency>
        <dependency>
            <groupId>ch.qos.logback</groupId>
            <artifactId>logback-classic</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.jetbrains.lincheck</groupId>
            <artifactId>lincheck</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-surefire-plugin</artifactId>
                <configuration>
                    <systemPropertyVariables>
                        <!-- The stores of the tests come and go; the library they load stays. -->
                        <library.leveldbjni.path>${project.build.directory}/native</library.leveldbjni.path>
                    </systemPropertyVariables>
                </configuration>
                <executions>
                    <!-- Where epoll is missing, the JDK's selectors take its place. -->
                    <execution>
                        <id>without-epoll</id>
                        <goals>
                            <goal>test</goal>
                        </goals>
                        <configuration>
                            <test>SocketsTest,NettyTransportTest</test>
                            <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
                            <systemPropertyVariables>
                                <io.netty.transport.noNative>true</io.netty.transport.noNative>
                            </systemPropertyVariables>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>

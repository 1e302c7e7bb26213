<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>dev.seaworthy</groupId>
        <artifactId>seaworthy</artifactId>
        <version>0.6.0</version>
    </parent>
    <artifactId>seaworthy-checker</artifactId>
    <name>Seaworthy checker</name>
    <description>Histories, models and linearizability.</description>

    <properties>
        <module.name>dev.seaworthy.checker</module.name>
        <rules.determinism.skip>false</rules.determinism.skip>
    </properties>

    <dependencies>
        <!-- Only for running Knossos, which users add to the class path themselves. -->
        <dependency>
            <groupId>org.clojure</groupId>
            <artifactId>clojure</artifactId>
            <version>${clojure.version}</version>
            <optional>true</optional>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <!-- Exports the test browser, which other modules use to test their pages. -->
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-jar-plugin</artifactId>
                <executions>
                    <execution>
                        <id>browser</id>
                        <goals>
                            <goal>test-jar</goal>
                        </goals>
                        <configuration>
                            <includes>
                                <include>**/Browser.class</include>
                                <include>**/Browser$*.class</include>
                            </includes>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <!-- -Pmillion: runs only the test that compares all algorithms with the definition, on a million random
             histories: ./mvnw -Pmillion -pl checker test. Takes about ten minutes. -->
        <profile>
            <id>million</id>
            <properties>
                <seaworthy.checker.histories>1000000</seaworthy.checker.histories>
                <test>ManyHistoriesTest</test>
                <test.compiler/>
            </properties>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-surefire-plugin</artifactId>
                        <configuration>
                            <systemPropertyVariables>
                                <seaworthy.checker.histories>${seaworthy.checker.histories}</seaworthy.checker.histories>
                            </systemPropertyVariables>
                        </configuration>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <!-- -Pknossos: adds Knossos from Clojars for the tests. -->
        <profile>
            <id>knossos</id>
            <repositories>
                <repository>
                    <id>clojars</id>
                    <url>https://repo.clojars.org/</url>
                </repository>
            </repositories>
            <dependencies>
                <dependency>
                    <groupId>knossos</groupId>
                    <artifactId>knossos</artifactId>
                    <version>${knossos.version}</version>
                    <scope>test</scope>
                </dependency>
            </dependencies>
        </profile>
    </profiles>
</project>

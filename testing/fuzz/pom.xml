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
    <artifactId>seaworthy-fuzz</artifactId>
    <name>Seaworthy fuzz</name>
    <description>What reads bytes of others, given bytes that nobody thought of. Tests only.</description>

    <properties>
        <module.name>dev.seaworthy.fuzz</module.name>
        <!-- There are no classes to look at. -->
        <forbiddenapis.skip>true</forbiddenapis.skip>
        <fuzz.heap>-Xmx1g</fuzz.heap>
        <maven.deploy.skip>true</maven.deploy.skip>
    </properties>

    <dependencies>
        <dependency>
            <groupId>dev.seaworthy</groupId>
            <artifactId>seaworthy-cli</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.code-intelligence</groupId>
            <artifactId>jazzer-junit</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-surefire-plugin</artifactId>
                <configuration>
                    <!-- A size that is believed has to show as memory that is not there. -->
                    <argLine>-Dfile.encoding=UTF-8 -XX:+EnableDynamicAgentLoading
                        --enable-native-access=ALL-UNNAMED ${fuzz.heap} ${test.compiler}</argLine>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <!-- -Pfuzz: looks for new inputs, two minutes for each target, each in a JVM of its own. -->
        <profile>
            <id>fuzz</id>
            <properties>
                <test.compiler/>
                <test.forks>1C</test.forks>
            </properties>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-surefire-plugin</artifactId>
                        <configuration>
                            <reuseForks>false</reuseForks>
                            <includes>
                                <include>**/*FuzzTest.java</include>
                            </includes>
                            <environmentVariables>
                                <JAZZER_FUZZ>1</JAZZER_FUZZ>
                            </environmentVariables>
                        </configuration>
                    </plugin>
                </plugins>
            </build>
        </profile>
    </profiles>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<!-- The libraries, in versions that go together; import it. It has no parent, so that it brings nothing else along. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <groupId>dev.seaworthy</groupId>
    <artifactId>seaworthy-bom</artifactId>
    <version>0.3.0</version>
    <packaging>pom</packaging>
    <name>Seaworthy bom</name>
    <description>The versions of Seaworthy's libraries that go together.</description>
    <licenses>
        <license>
            <name>Apache-2.0</name>
            <url>https://www.apache.org/licenses/LICENSE-2.0</url>
        </license>
    </licenses>

    <build>
        <pluginManagement>
            <plugins>
                <!-- So that ./mvnw spotless:apply, at the top, finds here what the name means; there is no source. -->
                <plugin>
                    <groupId>com.diffplug.spotless</groupId>
                    <artifactId>spotless-maven-plugin</artifactId>
                    <version>3.11.0</version>
                    <configuration>
                        <skip>true</skip>
                    </configuration>
                </plugin>
            </plugins>
        </pluginManagement>
    </build>

    <dependencyManagement>
        <dependencies>
            <dependency>
                <groupId>dev.seaworthy</groupId>
                <artifactId>seaworthy-engine</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.seaworthy</groupId>
                <artifactId>seaworthy-storage</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.seaworthy</groupId>
                <artifactId>seaworthy-checker</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.seaworthy</groupId>
                <artifactId>seaworthy-kv</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.seaworthy</groupId>
                <artifactId>seaworthy-server</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.seaworthy</groupId>
                <artifactId>seaworthy-retry</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.seaworthy</groupId>
                <artifactId>seaworthy-sim</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.seaworthy</groupId>
                <artifactId>seaworthy-junit</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.seaworthy</groupId>
                <artifactId>seaworthy-node</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.seaworthy</groupId>
                <artifactId>seaworthy-etcd</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.seaworthy</groupId>
                <artifactId>seaworthy-client</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.seaworthy</groupId>
                <artifactId>seaworthy-service</artifactId>
                <version>${project.version}</version>
            </dependency>
        </dependencies>
    </dependencyManagement>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>dev.seaworthy</groupId>
        <artifactId>seaworthy</artifactId>
        <version>0.6.0</version>
    </parent>
    <artifactId>seaworthy-sim</artifactId>
    <name>Seaworthy sim</name>
    <description>The simulated world around the same engine, host, storage code and key-value state machine.</description>

    <properties>
        <module.name>dev.seaworthy.sim</module.name>
        <rules.determinism.skip>false</rules.determinism.skip>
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
            <groupId>dev.seaworthy</groupId>
            <artifactId>seaworthy-server</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.seaworthy</groupId>
            <artifactId>seaworthy-checker</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.seaworthy</groupId>
            <artifactId>seaworthy-retry</artifactId>
        </dependency>
        <!-- Only for the project's own seeds, not for the simulations of users. -->
        <dependency>
            <groupId>dev.seaworthy</groupId>
            <artifactId>seaworthy-typed</artifactId>
            <optional>true</optional>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-databind</artifactId>
        </dependency>
        <dependency>
            <groupId>com.networknt</groupId>
            <artifactId>json-schema-validator</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <resources>
            <resource>
                <directory>src/main/resources</directory>
            </resource>
            <!-- The corpus is replayed by CI, and what the profile of that name begins with. -->
            <resource>
                <directory>src/test/resources</directory>
                <includes>
                    <include>corpus/*.json</include>
                </includes>
            </resource>
        </resources>
    </build>

    <profiles>
        <!-- The storage module's contract of an ordered store, to hold the simulated disk to it, the key-value store's
             snapshot helper, and the browser of the checker's page. A quick build compiles no tests. -->
        <profile>
            <id>contract</id>
            <activation>
                <property>
                    <name>!quick</name>
                </property>
            </activation>
            <dependencies>
                <dependency>
                    <groupId>dev.seaworthy</groupId>
                    <artifactId>seaworthy-storage</artifactId>
                    <version>${project.version}</version>
                    <type>test-jar</type>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>dev.seaworthy</groupId>
                    <artifactId>seaworthy-server</artifactId>
                    <version>${project.version}</version>
                    <type>test-jar</type>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>dev.seaworthy</groupId>
                    <artifactId>seaworthy-checker</artifactId>
                    <version>${project.version}</version>
                    <type>test-jar</type>
                    <scope>test</scope>
                </dependency>
            </dependencies>
        </profile>
        <profile>
            <id>ci</id>
            <properties>
                <!-- One JVM, so that the seeds of SharedCampaign run once, and the simulator is compiled once. -->
                <test.forks>1</test.forks>
                <test.compiler>${test.compiler.campaign}</test.compiler>
            </properties>
        </profile>
    </profiles>
</project>

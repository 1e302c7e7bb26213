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
    <artifactId>seaworthy-sweep</artifactId>
    <name>Seaworthy sweeps</name>
    <description>Procedures for files, interrupted at every call on a simulated file system.</description>

    <properties>
        <module.name>dev.seaworthy.sweep</module.name>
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
            <artifactId>seaworthy-kv</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.seaworthy</groupId>
            <artifactId>seaworthy-server</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.seaworthy</groupId>
            <artifactId>seaworthy-sim</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.seaworthy</groupId>
            <artifactId>seaworthy-typed</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.seaworthy</groupId>
            <artifactId>seaworthy-node</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.seaworthy</groupId>
            <artifactId>seaworthy-service</artifactId>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-api</artifactId>
        </dependency>
    </dependencies>
</project>

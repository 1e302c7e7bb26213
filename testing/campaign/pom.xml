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
    <artifactId>seaworthy-campaign</artifactId>
    <name>Seaworthy campaign</name>
    <description>Resumable campaigns: shards, tasks, schedulers and their result files.</description>

    <properties>
        <module.name>dev.seaworthy.campaign</module.name>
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
            <artifactId>seaworthy-checker</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.seaworthy</groupId>
            <artifactId>seaworthy-sim</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.seaworthy</groupId>
            <artifactId>seaworthy-sweep</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.seaworthy</groupId>
            <artifactId>seaworthy-zoo</artifactId>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-databind</artifactId>
        </dependency>
    </dependencies>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>dev.seaworthy</groupId>
        <artifactId>seaworthy</artifactId>
        <version>0.6.0</version>
    </parent>
    <artifactId>seaworthy-engine</artifactId>
    <name>Seaworthy engine</name>
    <description>The pure Raft core, its host loop and the wire format.</description>

    <properties>
        <module.name>dev.seaworthy.engine</module.name>
        <!-- Without the names of local variables, which keeps the libraries of a service under 20 MB. -->
        <maven.compiler.debuglevel>source,lines</maven.compiler.debuglevel>
        <rules.determinism.skip>false</rules.determinism.skip>
    </properties>

    <dependencies>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-api</artifactId>
        </dependency>
    </dependencies>
</project>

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

    <artifactId>seaworthy-typed</artifactId>
    <name>Seaworthy typed</name>
    <description>Replicated services as a Java interface and its rules.</description>

    <properties>
        <module.name>dev.seaworthy.typed</module.name>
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
            <artifactId>seaworthy-client</artifactId>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-core</artifactId>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-surefire-plugin</artifactId>
                <configuration>
                    <systemPropertyVariables>
                        <library.leveldbjni.path>${project.build.directory}/native</library.leveldbjni.path>
                    </systemPropertyVariables>
                </configuration>
            </plugin>
        </plugins>
    </build>
</project>

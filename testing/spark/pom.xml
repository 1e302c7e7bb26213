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
    <artifactId>seaworthy-spark</artifactId>
    <name>Seaworthy spark</name>
    <description>Runs the tasks of a campaign on Apache Spark.</description>

    <properties>
        <module.name>dev.seaworthy.spark</module.name>
        <spark.version>4.3.0</spark.version>
        <!-- Spark runs only with the versions that it was built for. -->
        <jackson.version>2.21.2</jackson.version>
        <netty.version>4.2.13.Final</netty.version>
        <protobuf.version>4.33.5</protobuf.version>
        <!-- Standard input and output are its interface. -->
        <rules.console.skip>true</rules.console.skip>
    </properties>

    <dependencies>
        <dependency>
            <groupId>org.apache.spark</groupId>
            <artifactId>spark-core_2.13</artifactId>
            <version>${spark.version}</version>
            <scope>provided</scope>
        </dependency>
    </dependencies>

    <build>
        <finalName>seaworthy-spark</finalName>
        <!-- target/home is a SPARK_HOME for those who have none. -->
        <resources>
            <resource>
                <directory>src/main/home</directory>
                <targetPath>${project.build.directory}/home</targetPath>
            </resource>
        </resources>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <id>spark-home</id>
                        <phase>package</phase>
                        <goals>
                            <goal>copy-dependencies</goal>
                        </goals>
                        <configuration>
                            <!-- Not by scope: Netty's bill of materials moves some of Spark's jars into another one. -->
                            <excludeGroupIds>org.junit,net.jqwik,org.opentest4j,org.apiguardian</excludeGroupIds>
                            <stripVersion>true</stripVersion>
                            <prependGroupId>true</prependGroupId>
                            <outputDirectory>${project.build.directory}/home/jars</outputDirectory>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-jar-plugin</artifactId>
                <configuration>
                    <archive>
                        <manifest>
                            <mainClass>dev.seaworthy.spark.SparkCampaign</mainClass>
                        </manifest>
                    </archive>
                </configuration>
            </plugin>
        </plugins>
    </build>
</project>

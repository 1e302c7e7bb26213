<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>dev.seaworthy</groupId>
        <artifactId>seaworthy</artifactId>
        <version>0.3.0</version>
    </parent>
    <artifactId>seaworthy-storage</artifactId>
    <name>Seaworthy storage</name>
    <description>The durable log and hard state on an ordered store.</description>

    <properties>
        <module.name>dev.seaworthy.storage</module.name>
        <!-- Whether the tests of the contract on the real disk run at full length. -->
        <storage.torture>false</storage.torture>
    </properties>

    <dependencies>
        <dependency>
            <groupId>dev.seaworthy</groupId>
            <artifactId>seaworthy-engine</artifactId>
        </dependency>
        <dependency>
            <groupId>${leveldbjni.group}</groupId>
            <artifactId>leveldbjni-all</artifactId>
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
                        <seaworthy.storage.torture>${storage.torture}</seaworthy.storage.torture>
                    </systemPropertyVariables>
                </configuration>
            </plugin>

            <!-- The contracts of the stores underneath as tests, for implementations in other modules. -->
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-jar-plugin</artifactId>
                <executions>
                    <execution>
                        <id>contract</id>
                        <goals>
                            <goal>test-jar</goal>
                        </goals>
                        <configuration>
                            <includes>
                                <include>**/BlobStoreContract.class</include>
                                <include>**/BlobStoreContract$*.class</include>
                                <include>**/BlobMedium.class</include>
                            </includes>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <!-- Hundreds of kills, every crash image, every byte: many minutes. The default build runs a sample of each.
             ./mvnw verify -pl storage -am -Pstorage-torture -Dtest='dev.seaworthy.storage.contract.*Test'
                 -Dsurefire.failIfNoSpecifiedTests=false -->
        <profile>
            <id>storage-torture</id>
            <properties>
                <storage.torture>true</storage.torture>
            </properties>
        </profile>
    </profiles>
</project>

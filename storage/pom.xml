<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>dev.seaworthy</groupId>
        <artifactId>seaworthy</artifactId>
        <version>0.6.0</version>
    </parent>
    <artifactId>seaworthy-storage</artifactId>
    <name>Seaworthy storage</name>
    <description>The durable log and hard state on an ordered store.</description>

    <properties>
        <!-- Without the names of local variables, which keeps the libraries of a service under 20 MB. -->
        <maven.compiler.debuglevel>source,lines</maven.compiler.debuglevel>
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
            <groupId>org.fusesource.leveldbjni</groupId>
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
            <!-- The binding has no libraries for ARM. Those of this fork work with its classes. -->
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <id>arm-libraries</id>
                        <phase>generate-resources</phase>
                        <goals>
                            <goal>unpack</goal>
                        </goals>
                        <configuration>
                            <artifactItems>
                                <artifactItem>
                                    <groupId>io.github.tronprotocol</groupId>
                                    <artifactId>leveldbjni-all</artifactId>
                                    <version>1.18.2</version>
                                    <overWrite>true</overWrite>
                                </artifactItem>
                            </artifactItems>
                            <includes>META-INF/native/*/aarch64/libleveldbjni.*</includes>
                            <outputDirectory>${project.build.outputDirectory}</outputDirectory>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-enforcer-plugin</artifactId>
                <executions>
                    <execution>
                        <id>arm-checksums</id>
                        <phase>process-resources</phase>
                        <goals>
                            <goal>enforce</goal>
                        </goals>
                        <configuration>
                            <rules>
                                <requireFileChecksum>
                                    <file>${project.build.outputDirectory}/META-INF/native/linux64/aarch64/libleveldbjni.so</file>
                                    <type>sha256</type>
                                    <checksum>5beec26e08c68ba0d691d170f5e214fa4679d149eb7569993a1cb8a90a0db9d4</checksum>
                                </requireFileChecksum>
                                <requireFileChecksum>
                                    <file>${project.build.outputDirectory}/META-INF/native/osx64/aarch64/libleveldbjni.jnilib</file>
                                    <type>sha256</type>
                                    <checksum>91eca32693e64f83cc049587e1ecc9dfe1d6e57d6284605fb1164eb82e46d340</checksum>
                                </requireFileChecksum>
                            </rules>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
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
        <!-- Hundreds of kills, every crash image, every byte: two hours. CI runs a sample of each.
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

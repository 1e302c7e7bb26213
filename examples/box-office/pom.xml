<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
    <modelVersion>4.0.0</modelVersion>
    <groupId>com.example</groupId>
    <artifactId>box-office</artifactId>
    <version>1</version>

    <properties>
        <maven.compiler.release>25</maven.compiler.release>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
        <!-- A short simulation ends before the second compiler has paid for itself. -->
        <argLine>-XX:TieredStopAtLevel=1</argLine>
    </properties>

    <dependencyManagement>
        <dependencies>
            <dependency>
                <groupId>dev.seaworthy</groupId>
                <artifactId>seaworthy-bom</artifactId>
                <version>0.6.0</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <dependencies>
        <dependency>
            <groupId>dev.seaworthy</groupId>
            <artifactId>seaworthy-service</artifactId>
        </dependency>
        <!-- All that a program needs which is only a client. -->
        <dependency>
            <groupId>dev.seaworthy</groupId>
            <artifactId>seaworthy-typed</artifactId>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-simple</artifactId>
            <version>2.0.20</version>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>dev.seaworthy</groupId>
            <artifactId>seaworthy-junit</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter</artifactId>
            <version>6.1.3</version>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <artifactId>maven-compiler-plugin</artifactId>
                <version>3.16.0</version>
            </plugin>
            <plugin>
                <artifactId>maven-surefire-plugin</artifactId>
                <version>3.7.0</version>
            </plugin>
            <!-- Puts the libraries beside the jar, so that target/* is the class path. -->
            <plugin>
                <artifactId>maven-dependency-plugin</artifactId>
                <version>3.11.0</version>
                <executions>
                    <execution>
                        <goals>
                            <goal>copy-dependencies</goal>
                        </goals>
                        <configuration>
                            <includeScope>runtime</includeScope>
                            <outputDirectory>${project.build.directory}</outputDirectory>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <!-- A release archive has Seaworthy's libraries in its folder maven. -->
        <profile>
            <id>archive</id>
            <activation>
                <property>
                    <name>env.SEAWORTHY_HOME</name>
                </property>
            </activation>
            <repositories>
                <repository>
                    <id>seaworthy</id>
                    <url>file://${env.SEAWORTHY_HOME}/maven</url>
                    <releases>
                        <checksumPolicy>ignore</checksumPolicy>
                    </releases>
                </repository>
            </repositories>
        </profile>
    </profiles>
</project>

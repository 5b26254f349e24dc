<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.rondo</groupId>
    <artifactId>rondo-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>rondo-client</artifactId>
  <name>rondo-client</name>
  <description>Runs jobs and workflows from Java.</description>

  <dependencies>
    <dependency>
      <groupId>io.rondo</groupId>
      <artifactId>rondo-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.rondo</groupId>
      <artifactId>rondo-base</artifactId>
    </dependency>
    <dependency>
      <groupId>io.rondo</groupId>
      <artifactId>rondo-formats</artifactId>
    </dependency>
    <!-- Only daemons talk to ZooKeeper. -->
    <dependency>
      <groupId>io.rondo</groupId>
      <artifactId>rondo-dfs-client</artifactId>
      <exclusions>
        <exclusion>
          <groupId>io.rondo</groupId>
          <artifactId>rondo-coordination</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.rondo</groupId>
      <artifactId>rondo-jobmaster-client</artifactId>
      <exclusions>
        <exclusion>
          <groupId>io.rondo</groupId>
          <artifactId>rondo-coordination</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- The client defines programs and splits their inputs, so it knows the same types and files as a worker. -->
    <dependency>
      <groupId>io.rondo</groupId>
      <artifactId>rondo-kryo</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.rondo</groupId>
      <artifactId>rondo-compression</artifactId>
      <scope>runtime</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>no-daemons</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <bannedDependencies>
                  <excludes>
                    <exclude>io.rondo:rondo-coordination</exclude>
                    <exclude>org.apache.zookeeper</exclude>
                    <exclude>io.prometheus</exclude>
                    <exclude>org.apache.hadoop</exclude>
                  </excludes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

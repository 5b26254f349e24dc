<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.rondo</groupId>
    <artifactId>rondo-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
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
      <artifactId>rondo-engine</artifactId>
    </dependency>
    <dependency>
      <groupId>io.rondo</groupId>
      <artifactId>rondo-base</artifactId>
    </dependency>
    <dependency>
      <groupId>io.rondo</groupId>
      <artifactId>rondo-formats</artifactId>
      <!-- Only store and collect need it; who calls them adds it, with its libraries. -->
      <optional>true</optional>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.rondo</groupId>
      <artifactId>rondo-dfs-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.rondo</groupId>
      <artifactId>rondo-jobmaster-client</artifactId>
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
      <!-- Files are split without it, and tasks then take the samples. -->
      <exclusions>
        <exclusion>
          <groupId>com.github.luben</groupId>
          <artifactId>zstd-jni</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>stays-small</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <bannedDependencies>
                  <message>Services embed rondo-client, so it stays small: exclude the library, or weigh it and list it.</message>
                  <excludes>
                    <exclude>*</exclude>
                  </excludes>
                  <includes>
                    <include>*:*:*:*:test</include>
                    <include>io.rondo:rondo-api</include>
                    <include>io.rondo:rondo-base</include>
                    <include>io.rondo:rondo-compression</include>
                    <include>io.rondo:rondo-dfs-client</include>
                    <include>io.rondo:rondo-engine</include>
                    <include>io.rondo:rondo-formats</include>
                    <include>io.rondo:rondo-jobmaster-client</include>
                    <include>io.rondo:rondo-kryo</include>
                    <include>io.grpc</include>
                    <include>io.netty:*:[4,)</include>
                    <include>io.perfmark</include>
                    <include>com.google.android</include>
                    <include>com.google.code.*</include>
                    <include>com.google.errorprone</include>
                    <include>com.google.guava</include>
                    <include>com.google.j2objc</include>
                    <include>com.google.protobuf</include>
                    <include>org.codehaus.mojo</include>
                    <include>org.jspecify</include>
                    <include>org.slf4j:slf4j-api</include>
                    <include>com.dynatrace.hash4j</include>
                    <include>com.esotericsoftware</include>
                    <include>org.objenesis</include>
                    <include>org.apache.commons:commons-compress</include>
                    <include>org.apache.commons:commons-lang3</include>
                    <include>commons-codec</include>
                    <include>commons-io</include>
                    <include>org.tukaani</include>
                  </includes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

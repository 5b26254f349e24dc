<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.rondo</groupId>
    <artifactId>rondo-parent</artifactId>
    <version>0.8.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>rondo-examples</artifactId>
  <name>rondo-examples</name>
  <description>Jobs that need nothing but the API.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <rondo.test.forks>${rondo.test.forksOfClusters}</rondo.test.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.rondo</groupId>
      <artifactId>rondo-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.rondo</groupId>
      <artifactId>rondo-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.rondo</groupId>
      <artifactId>rondo-formats</artifactId>
    </dependency>
    <!-- Generates the tables of TPC-H. It runs with the engine's Guava, or with Spark's. -->
    <dependency>
      <groupId>io.trino.tpch</groupId>
      <artifactId>tpch</artifactId>
    </dependency>
    <dependency>
      <groupId>io.rondo</groupId>
      <artifactId>rondo-testing</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.rondo</groupId>
      <artifactId>rondo-simulation</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.rondo</groupId>
      <artifactId>rondo-minicluster</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.rondo</groupId>
      <artifactId>rondo-cli</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>

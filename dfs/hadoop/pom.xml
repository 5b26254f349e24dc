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

  <artifactId>rondo-dfs-hadoop</artifactId>
  <name>rondo-dfs-hadoop</name>
  <description>Joins the store and Hadoop in both directions; Hadoop is used nowhere else.</description>

  <properties>
    <rondo.test.forks>${rondo.test.forksOfClusters}</rondo.test.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.rondo</groupId>
      <artifactId>rondo-dfs-client</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.hadoop</groupId>
      <artifactId>hadoop-common</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.hadoop</groupId>
      <artifactId>hadoop-hdfs-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.rondo</groupId>
      <artifactId>rondo-compression</artifactId>
    </dependency>
    <dependency>
      <groupId>io.rondo</groupId>
      <artifactId>rondo-dfs-node</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.rondo</groupId>
      <artifactId>rondo-web</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.rondo</groupId>
      <artifactId>rondo-minicluster</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.rondo</groupId>
      <artifactId>rondo-logging</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.rondo</groupId>
      <artifactId>rondo-simulation</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.hadoop</groupId>
      <artifactId>hadoop-common</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.hadoop</groupId>
      <artifactId>hadoop-hdfs</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.hadoop</groupId>
      <artifactId>hadoop-hdfs</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <!-- Hadoop's suites load GenericTestUtils, which names classes of log4j 1; nothing logs through it. -->
    <dependency>
      <groupId>ch.qos.reload4j</groupId>
      <artifactId>reload4j</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Hadoop's own contract tests use it, in this version. -->
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>

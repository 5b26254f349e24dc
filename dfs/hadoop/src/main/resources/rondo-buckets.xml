<?xml version="1.0" encoding="UTF-8"?>
<!-- Read by every Hadoop configuration in a process that runs or submits Hadoop's jobs on Rondo. -->
<configuration>
  <property>
    <name>fs.s3.impl</name>
    <value>io.rondo.dfs.hadoop.JobBucketFileSystem</value>
  </property>
  <property>
    <name>fs.s3a.impl</name>
    <value>io.rondo.dfs.hadoop.JobBucketFileSystem</value>
  </property>
</configuration>

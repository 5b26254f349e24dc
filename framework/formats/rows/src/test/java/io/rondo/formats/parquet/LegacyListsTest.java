package io.rondo.formats.parquet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.formats.MemoryFile;
import io.rondo.formats.Parquet;
import java.io.IOException;
import java.util.List;
import org.apache.parquet.column.ParquetProperties;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.example.data.simple.SimpleGroup;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.MessageTypeParser;
import org.junit.jupiter.api.Test;

class LegacyListsTest {
    record One(int x) {}

    record Lists(List<Integer> bare, List<Integer> avro, List<One> thrift, List<Integer> hive) {}

    @Test
    void listsOfProtobufAvroThriftAndHiveAreRead() throws IOException {
        MessageType schema = MessageTypeParser.parseMessageType("""
                message m {
                  repeated int32 bare;
                  optional group avro (LIST) { repeated int32 array; }
                  optional group thrift (LIST) { repeated group thrift_tuple { required int32 x; } }
                  optional group hive (LIST) { repeated group bag { optional int32 array_element; } }
                }""");
        Group full = new SimpleGroup(schema).append("bare", 1).append("bare", 2);
        full.addGroup("avro").append("array", 3).append("array", 4);
        full.addGroup("thrift").addGroup(0).append("x", 5);
        full.addGroup("hive").addGroup(0).append("array_element", 6);
        byte[] bytes =
                LibraryWriter.file(schema, ParquetProperties.builder().build(), List.of(full, new SimpleGroup(schema)));

        assertEquals(
                List.of(
                        new Lists(List.of(1, 2), List.of(3, 4), List.of(new One(5)), List.of(6)),
                        new Lists(List.of(), null, null, null)),
                new MemoryFile("old", bytes).rows(Parquet.rows("in", Lists.class)));
    }
}

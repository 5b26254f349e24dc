package io.rondo.distribution;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.formats.Parquet;
import org.apache.hadoop.conf.Configuration;

/**
 * Counts the lines of a file in HDFS, of which its arguments give only the port and the output's path. It uses a class
 * of Hadoop that its jar lacks, and the native code of two compressions.
 */
public final class HdfsJob implements Program {
    record Line(String text) {}

    @Override
    public void define(Plan plan, Args args) {
        String hdfs = "hdfs://localhost:" + args.get(0);
        String output = hdfs + args.get(1);
        var lines = plan.read(Text.lines(hdfs + "/in"));
        lines.map(Ones.class).fold(Long::sum).reducers(1).write(Text.table(output + "/text"));
        var rows = lines.map(Line::new);
        rows.write(Parquet.rows(output + "/snappy").compressed("snappy"));
        rows.write(Parquet.rows(output + "/zstd").compressed("zstd"));
    }

    static final class Ones implements Mapper<Long, String, String, Long> {
        @Override
        public void map(Long offset, String line, Emitter<String, Long> out) {
            System.out.println("Hadoop's buffers have " + new Configuration().get("io.file.buffer.size") + " bytes");
            out.emit(line, 1L);
        }
    }
}

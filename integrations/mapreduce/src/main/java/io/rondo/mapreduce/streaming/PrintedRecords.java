package io.rondo.mapreduce.streaming;

import java.io.IOException;
import org.apache.hadoop.mapred.OutputCollector;

/** A block of a command's output, on its way to the task's thread. */
interface PrintedRecords {
    /** Returns the number of records. */
    int collect(OutputCollector<Object, Object> collector) throws IOException;
}

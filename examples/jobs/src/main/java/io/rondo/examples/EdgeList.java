package io.rondo.examples;

import io.rondo.api.Dataset;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Text;

/** Reads a graph from lines {@code from TAB to}. Empty lines and those that begin with {@code #} are skipped. */
final class EdgeList implements Mapper<Long, String, String, String> {
    /** The edges, each with its start as key and its end as value. */
    static Dataset<String, String> read(Plan plan, String path) {
        return plan.read(Text.lines(path)).map(EdgeList.class);
    }

    @Override
    public void map(Long offset, String line, Emitter<String, String> out) {
        if (line.isEmpty() || line.startsWith("#")) {
            return;
        }
        int tab = line.indexOf('\t');
        if (tab <= 0 || tab == line.length() - 1 || tab != line.lastIndexOf('\t')) {
            throw new IllegalArgumentException("An edge is two names with a tab between them, not: " + line);
        }
        out.emit(line.substring(0, tab), line.substring(tab + 1));
    }
}

package io.rondo.jdbc;

import io.rondo.api.io.Attempt;
import io.rondo.api.io.Committer;
import io.rondo.api.io.JointSink;
import io.rondo.api.io.SinkWriter;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import javax.sql.XAConnection;

/** A table of PostgreSQL as a sink. The tables of one URL, however it is spelt, share a committer. */
record TableSink<R>(Database database, Table<R> table) implements JointSink<Object, R> {
    @Override
    public String name() {
        return table.name() + " of " + database.url();
    }

    @Override
    public Object group() {
        return database.url().canonical();
    }

    /** A digest keeps the name within PostgreSQL's 63 bytes. */
    private StagingTable staging(String job) {
        UUID digest = UUID.nameUUIDFromBytes((job + " " + name()).getBytes(StandardCharsets.UTF_8));
        return new StagingTable("rondo_" + digest.toString().replace("-", ""), table);
    }

    @Override
    public SinkWriter<Object, R> open(Attempt attempt) throws Exception {
        Session session = database.connect();
        return session.handTo(() -> new StagingWriter<>(session, staging(attempt.job()), attempt));
    }

    @Override
    public Committer committer(List<? extends JointSink<?, ?>> sinks, String job, long call) throws Exception {
        List<StagingTable> tables =
                sinks.stream().map(sink -> ((TableSink<?>) sink).staging(job)).toList();
        XAConnection connection = database.connectXa();
        try {
            return new XaCommitter(connection, tables, job, call);
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }
}

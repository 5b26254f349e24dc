package io.rondo.engine.recorded.reject;

/** Marks a source whose readers are {@link Reader}s, so that the rows which do not fit their record can become rejects. */
public interface RejectingSource {
    interface Reader {
        /** Has the reader leave out bad rows, and go on. Called before the first row. */
        void setAside(Rejects rejects);
    }

    interface Rejects {
        /** @param column empty if the row as a whole is bad */
        void add(String text, String column, String reason);

        /** Called once, after the last row, with the number of good and bad rows. */
        void end(long rows);
    }
}

package io.rondo.dfs.client;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.TaskStreams;
import io.rondo.base.log.Warnings;
import io.rondo.dfs.client.FileStore.StoreOutput;
import io.rondo.dfs.model.PathStatus;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * A stream as a program holds it. The end of its task or client may come before its own, and then <em>releases</em> it.
 *
 * <pre>
 * from      to        when
 * open      released  its task or client ends. The bytes are stored, and the file is closed
 * released  open      the program writes again, which appends to the same file
 * either    closed    the program closes it
 * </pre>
 *
 * <p>This object's monitor guards the state, since another thread may end the client.
 */
final class ClientOutput implements StoreOutput, TaskStreams.Stream {
    private final ClientStreams streams;
    private final Function<PathStatus, ChunkedOutput> reopening;

    /** The writer of the file's last generation that this stream has opened. It is closed unless the stream is open. */
    private volatile ChunkedOutput writer;

    private State state;

    /** The task that has written last. */
    private TaskStreams task;

    /** The tasks that have written since the last release. Whichever of them ends first releases the stream. */
    private final Set<TaskStreams> tasks = ConcurrentHashMap.newKeySet();

    /** Why a release has lost bytes, or null. */
    private RondoException loss;

    /** Follows the client's own renames. */
    volatile String path;

    private volatile boolean discarded;
    private volatile boolean replaced;

    private enum State {
        OPEN,
        RELEASED,
        CLOSED
    }

    /** @param reopening appends to a file, unless another writer has opened it since this status */
    ClientOutput(ChunkedOutput writer, ClientStreams streams, Function<PathStatus, ChunkedOutput> reopening) {
        this.streams = streams;
        this.reopening = reopening;
        open(writer);
    }

    private synchronized void open(ChunkedOutput opened) {
        writer = opened;
        path = opened.file().path();
        state = State.OPEN;
        joinTask();
        streams.add(this);
    }

    private void joinTask() {
        task = TaskStreams.current();
        tasks.add(task);
        task.add(this);
    }

    private void leaveTasks() {
        tasks.forEach(joined -> joined.remove(this));
        tasks.clear();
    }

    /** Says that the stream's own client has removed the file. Nobody needs to release the stream then. */
    void discard() {
        discarded = true;
        leaveTasks();
        streams.remove(this);
    }

    /**
     * Says that the stream's own client has replaced the file. Closing the stream then fails if it has unsynced bytes: the
     * tasks of a process share a client, so the task that has replaced the file may not be the one that writes it.
     */
    void noteReplaced() {
        replaced = true;
    }

    long inode() {
        return writer.file().inode();
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        requireNoLoss();
        if (state == State.CLOSED) {
            throw RondoException.user(
                    "write-failed", "The stream of " + path + " is closed, so it takes no more bytes.");
        } else if (state == State.RELEASED) {
            open(reopening.apply(writer.file()));
        } else if (task != TaskStreams.current()) {
            joinTask();
        }
        writer.write(bytes, offset, length);
    }

    @Override
    public synchronized void sync() {
        requireNoLoss();
        if (state == State.OPEN) {
            writer.sync();
        }
    }

    private void requireNoLoss() {
        if (loss != null) {
            throw new RondoException(loss.kind(), loss.code(), loss.getMessage(), loss);
        }
    }

    /** It only warns if another client has taken the file away, or if the program has seen a write fail and has gone on. */
    @Override
    public synchronized void release() {
        try {
            if (state == State.OPEN) {
                end(State.RELEASED);
                writer.requireUnbroken();
            }
        } catch (RondoException e) {
            loss = new RondoException(
                    e.kind(),
                    e.code(),
                    "The stream of " + path + " was left open, and its last bytes are lost: " + e.getMessage(),
                    e);
        }
        if (loss != null && (loss.is(ErrorCode.NO_SUCH_PATH) || ChunkedOutput.isFenced(loss) || writer.isBroken())) {
            Warnings.give(loss.getMessage());
        } else {
            requireNoLoss();
        }
        leaveTasks(); // only now, so that another task that shares the stream waits for it, and learns of a loss
    }

    @Override
    public synchronized void close() {
        leaveTasks();
        if (state == State.OPEN) {
            end(State.CLOSED);
        } else if (state == State.RELEASED) {
            state = State.CLOSED;
            requireNoLoss();
        }
    }

    private void end(State next) {
        state = next;
        streams.remove(this);
        if (discarded || (replaced && writer.isSynced())) {
            writer.abandon();
        } else {
            writer.close();
        }
    }
}

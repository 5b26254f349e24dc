package io.rondo.engine.data.storage;

import java.io.IOException;

/**
 * The steps that keep an output directory safe from other jobs, and from late calls of the same job. Rondo's commit and
 * Hadoop's take them alike, each on its own kind of file system. Every step may be repeated after a crash.
 *
 * @param <P> the path of a directory
 */
public abstract class OutputGuard<P> {
    private final P reserved;
    private final P claim;

    /**
     * @param reserved exists while a job may write the output, and names that job
     * @param claim this job's own name for it, before and after
     */
    protected OutputGuard(P reserved, P claim) {
        this.reserved = reserved;
        this.claim = claim;
    }

    protected abstract boolean exists(P directory) throws IOException;

    /** One step, which fails if the target has any content. */
    protected abstract void move(P from, P to) throws IOException;

    /** Deletes a tree, if it exists. */
    protected abstract void delete(P directory) throws IOException;

    /** Makes the claim, with this job's name in it. Part of it may be there from a crash. */
    protected abstract void writeClaim() throws IOException;

    /** Whether the reservation names this job. */
    protected abstract boolean isReservedForJob() throws IOException;

    /** If the output has been set aside in this directory, gives it its place again. */
    protected abstract void putBackFrom(P shelter) throws IOException;

    /** Reserves the output unless it is reserved. The caller reads from the reservation whether it is this job's. */
    public final void tryToReserve() throws IOException {
        if (exists(reserved)) {
            return;
        }
        writeClaim();
        try {
            move(claim, reserved);
        } catch (IOException e) {
            if (!exists(reserved)) {
                throw e;
            }
            delete(claim); // another job was faster
        }
    }

    /** Gives the reservation up if it is this job's. It is renamed first, so that it always names its job. */
    public final void release() throws IOException {
        delete(claim);
        if (isReservedForJob()) {
            move(reserved, claim);
            delete(claim);
        }
    }

    /**
     * Removes the directory in which a publication sets the output aside. A late one may do that again at any time. So the
     * directory is renamed, which makes that fail from then on, and only then searched.
     */
    public final void endSettingAside(P shelter, P ended) throws IOException {
        remove(ended);
        if (exists(shelter)) {
            move(shelter, ended);
            remove(ended);
        }
    }

    private void remove(P ended) throws IOException {
        putBackFrom(ended);
        delete(ended);
    }
}

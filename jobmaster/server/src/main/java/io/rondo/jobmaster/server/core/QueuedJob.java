package io.rondo.jobmaster.server.core;

/** The place of a running job in the {@link ShareTree}. It keeps the sums of the accounts above it right. */
final class QueuedJob {
    private final Account queue;
    private Account lane;
    private Job job;
    private Demand demand = Demand.NONE;

    QueuedJob(Job job, Account queue, Account lane) {
        this.job = job;
        this.queue = queue;
        this.lane = lane;
        lane.jobs().add(this);
    }

    Job job() {
        return job;
    }

    Account queue() {
        return queue;
    }

    Demand demand() {
        return demand;
    }

    /** How many tasks the queue's limit allows the job to start. */
    int room() {
        return demand.room(queue.demand(), queue.limit());
    }

    void update(Job next, Demand nextDemand) {
        lane.replace(demand, nextDemand);
        job = next;
        demand = nextDemand;
    }

    /** Goes to the end of a lane. The caller has emptied the list of the former one. */
    void lineUp(Account next) {
        if (!next.equals(lane)) {
            lane.replace(demand, Demand.NONE);
            next.replace(Demand.NONE, demand);
            lane = next;
        }
        lane.jobs().add(this);
    }

    void leave() {
        update(job, Demand.NONE);
        lane.jobs().remove(this);
    }
}

package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.QueueRule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A node of the {@link ShareTree}. It has the sums of the jobs below it, and its children share its slots by
 * {@link FairShare}. An account has either children or jobs.
 */
final class Account {
    private final String name;

    /** Null for the whole cluster. */
    private final Account parent;

    private final List<Account> children = new ArrayList<>();

    /** In the order in which they are offered slots. */
    private final List<QueuedJob> jobs = new ArrayList<>();

    private int share = 1;
    private int limit = QueueRule.NO_LIMIT;
    private int priority;
    private Demand demand = Demand.NONE;
    private double lead;

    /** Counts the offers that children have taken. */
    private long turns;

    /** The parent's count when this account last took an offer. Of equals, a new one comes first, then the latest. */
    private long lastTurn = Long.MAX_VALUE;

    Account(String name, Account parent) {
        this.name = name;
        this.parent = parent;
    }

    String name() {
        return name;
    }

    Demand demand() {
        return demand;
    }

    int limit() {
        return limit;
    }

    boolean isLimited() {
        return limit != QueueRule.NO_LIMIT;
    }

    int priority() {
        return priority;
    }

    List<Account> children() {
        return children;
    }

    List<QueuedJob> jobs() {
        return jobs;
    }

    /** Finds or adds a child. */
    Account child(String wanted) {
        for (Account child : children) {
            if (child.name.equals(wanted)) {
                return child;
            }
        }
        Account child = new Account(wanted, this);
        children.add(child);
        return child;
    }

    /** @param rule with all properties */
    void follow(QueueRule rule) {
        share = rule.share();
        limit = rule.limit();
        priority = rule.priority();
    }

    /** Replaces a job's part of the sums, here and above. */
    void replace(Demand before, Demand after) {
        for (Account account = this; account != null; account = account.parent) {
            account.demand = account.demand.replace(before, after);
        }
    }

    /** The waiting tasks that the limit allows to start. */
    int wanted() {
        return Math.min(demand.waiting(), demand.room(demand, limit));
    }

    /** Offers slots to the waiting jobs, first to the one whose turn it is, until one takes any. */
    boolean offer(Predicate<QueuedJob> takes) {
        for (QueuedJob job : jobs) {
            if (job.demand().waiting() > 0 && takes.test(job)) {
                return true;
            }
        }
        Account first = null;
        for (Account child : children) {
            if (child.wanted() > 0 && (first == null || compare(child, first) < 0)) {
                first = child;
            }
        }
        return first != null && (offerTo(first, takes) || offerToOthers(first, takes));
    }

    /** The first child rarely refuses, so only then are the others sorted. */
    private boolean offerToOthers(Account first, Predicate<QueuedJob> takes) {
        List<Account> others = new ArrayList<>(children);
        others.remove(first);
        others.sort(Account::compare);
        for (Account child : others) {
            if (child.wanted() > 0 && offerTo(child, takes)) {
                return true;
            }
        }
        return false;
    }

    private boolean offerTo(Account child, Predicate<QueuedJob> takes) {
        boolean taken = child.offer(takes);
        if (taken) {
            child.lastTurn = ++turns;
        }
        return taken;
    }

    private static int compare(Account one, Account other) {
        if (one.priority != other.priority) {
            return Integer.compare(other.priority, one.priority);
        }
        int order = Double.compare(one.rank(), other.rank());
        return order != 0 ? order : Long.compare(other.lastTurn, one.lastTurn);
    }

    private double rank() {
        return FairShare.rank(demand.slots(), lead, share);
    }

    /**
     * Updates the leads below this account after some time. An account without jobs stays as long as it has a lead, so
     * that a new job does not wipe that out.
     */
    void charge(long millis) {
        Map<Integer, Double> leastByPriority = new HashMap<>();
        for (Account child : children) {
            if (child.wanted() > 0) {
                leastByPriority.merge(child.priority, child.service(millis), Math::min);
            }
        }
        for (Account child : children) {
            double least = leastByPriority.getOrDefault(child.priority, Double.POSITIVE_INFINITY);
            child.lead = FairShare.lead(child.service(millis), least, child.share);
            child.charge(millis);
        }
        children.removeIf(child -> child.lead == 0 && child.children.isEmpty() && child.jobs.isEmpty());
    }

    private double service(long millis) {
        return FairShare.service(lead, demand.slots(), millis, share);
    }
}
